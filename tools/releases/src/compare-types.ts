/**
 * Compares a type of a release with today's, and says where a program of that release would break.
 *
 * The compiler's own test, whether one type is assignable to another, does not do. It accepts a
 * lost optional field and a lost error code, it refuses a new case of a union, and it names only
 * the first difference. So this module walks both types, and asks the compiler at the leaves.
 */
import ts from "typescript-api";
import { isForeign } from "./compiler.js";

/**
 * Who makes a value. The library makes a `result`, which may gain fields. A program makes an
 * `argument`, which may gain only optional ones. An exported type alone can be `either`, because a
 * test double makes values that otherwise only the library makes. So it must keep what it has, and
 * may gain only optional fields. The same holds for each type that it reaches, up to a class.
 */
export type Role = "result" | "argument" | "either";

export interface Difference {
  /** The innermost named type around the difference, if there is one. */
  readonly owner?: ts.Symbol;
  /** The way from the owner, or from the compared type, such as `.install(at)`. */
  readonly path: string;
  /** Two types stand for "was the one, and is the other". Printing them all would take long. */
  readonly what: string | { readonly old: ts.Type; readonly now: ts.Type };
}
type Differences = readonly Difference[];

const OPPOSITE: Readonly<Record<Role, Role>> = {
  result: "argument",
  argument: "result",
  either: "either",
};
/** A generic type can unfold without end. No type that a person writes is nested this deeply. */
const DEPTH_MAX = 60;
const GONE: Differences = [{ path: "", what: "is gone" }];

export class TypeComparison {
  readonly #checker: ts.TypeChecker;
  readonly #known = new Map<ts.Type, Map<ts.Type, Partial<Record<Role, Differences>>>>();
  #depth = 0;

  constructor(checker: ts.TypeChecker) {
    this.#checker = checker;
  }

  compare(old: ts.Type, now: ts.Type, given: Role): Differences {
    if (old === now || this.#depth > DEPTH_MAX) return [];
    const role = isInstance(old) ? "result" : given;
    const ofOld = this.#known.get(old) ?? new Map<ts.Type, Partial<Record<Role, Differences>>>();
    const known = ofOld.get(now) ?? {};
    this.#known.set(old, ofOld.set(now, known));
    if (known[role] !== undefined) return known[role];
    known[role] = []; // A type that contains itself has no further differences there.
    this.#depth++;
    const found = this.#compareAnew(old, now, role);
    this.#depth--;
    const owner = namedBy(old);
    const isSame = owner !== undefined && plainName(owner) === namedBy(now)?.name;
    known[role] = isSame ? found.map((difference) => ({ owner, ...difference })) : found;
    return known[role];
  }

  #compareAnew(old: ts.Type, now: ts.Type, role: Role): Differences {
    // A name that the compiler cannot find has the type `any`, which would hide every break.
    if ((old.flags | now.flags) & ts.TypeFlags.Any) return [changed(old, now)];
    if (old.isTypeParameter() && now.isTypeParameter()) {
      return this.compare(this.#boundOf(old), this.#boundOf(now), "argument");
    }
    if (old.isUnion() || now.isUnion()) return this.#compareUnions(old, now, role);
    const oldParts = this.#partsOf(old);
    const nowParts = this.#partsOf(now);
    if (oldParts !== undefined && nowParts !== undefined && oldParts.form === nowParts.form) {
      return oldParts.types.flatMap((part, index) => {
        const other = nowParts.types[index];
        return other === undefined ? [changed(old, now)] : below(oldParts.path, this.compare(part, other, role));
      });
    }
    // A function may become generic.
    if (now.isTypeParameter()) return this.compare(old, this.#boundOf(now), role);
    // A program cannot make an instance itself. Its members need no report of their own.
    if (role === "argument" && isInstance(now) && this.#compareObjects(old, now, role).length > 0)
      return [changed(old, now)];
    if (isOurObject(old) && isOurObject(now)) return this.#compareObjects(old, now, role);
    const isTaken = role !== "result" && this.#fits(old, now);
    const isGiven = role !== "argument" && this.#fits(now, old);
    return isTaken || isGiven ? [] : [changed(old, now)];
  }

  #boundOf(parameter: ts.Type): ts.Type {
    return this.#checker.getBaseConstraintOfType(parameter) ?? this.#checker.getUnknownType();
  }

  /**
   * For the compiler, the `T` of a release is unrelated to today's `T`. So for a type such as
   * `Array<T>`, only the names of the members count.
   */
  #fits(source: ts.Type, target: ts.Type): boolean {
    if (this.#checker.isTypeAssignableTo(source, target)) return true;
    const isGeneric =
      objectFlags(source) !== 0 && this.#partsOf(source)?.types.some((part) => part.flags & ts.TypeFlags.TypeVariable);
    if (isGeneric !== true || objectFlags(target) === 0) return false;
    const members = membersOf(source);
    return [...membersOf(target)].every(([name, member]) => members.has(name) || isOptional(member));
  }

  /** Takes apart a type that is made of other types, and has no members of ours. */
  #partsOf(type: ts.Type): { form: unknown; path: string; types: readonly ts.Type[] } | undefined {
    const checker = this.#checker;
    const parts = (form: unknown, types: readonly ts.Type[], path = "") => ({ form, path, types });
    // Each cast follows the test of the flag that the compiler sets for that kind of type.
    if (type.flags & ts.TypeFlags.Index) return parts("keyof", [(type as ts.IndexType).type]);
    if (type.flags & ts.TypeFlags.Substitution) return parts("narrowed", [(type as ts.SubstitutionType).baseType]);
    if (type.flags & ts.TypeFlags.IndexedAccess) {
      const { objectType, indexType } = type as ts.IndexedAccessType;
      return parts("access", [objectType, indexType]);
    }
    if (type.flags & ts.TypeFlags.Conditional) {
      const { checkType, extendsType, root } = type as ts.ConditionalType;
      const branches = [root.node.trueType, root.node.falseType].map((node) => checker.getTypeFromTypeNode(node));
      return parts("conditional", [checkType, extendsType, ...branches]);
    }
    const mapped = type.getSymbol()?.declarations?.find(ts.isMappedTypeNode);
    if (mapped?.type !== undefined && !isForeign(mapped) && type.getProperties().length === 0) {
      return parts("mapped", [checker.getTypeFromTypeNode(mapped.type)], "[]");
    }
    if (type.isIntersection() && !isOurObject(type)) return parts(`all of ${type.types.length}`, type.types);
    if (!(objectFlags(type) & ts.ObjectFlags.Reference) || isOurObject(type)) return undefined;
    const reference = type as ts.TypeReference;
    const types = checker.getTypeArguments(reference).slice(0, reference.target.typeParameters?.length ?? 0);
    if (checker.isArrayType(type)) return parts("array", types, "[]");
    if (!checker.isTupleType(type)) return parts(reference.target, types);
    // A constant list of names may grow, like the union of these names.
    const names = types.every((each) => each.isStringLiteral()) ? type.getNumberIndexType() : undefined;
    return names === undefined ? parts(`tuple of ${types.length}`, types, "[]") : parts("array", [names], "[]");
  }

  #compareUnions(old: ts.Type, now: ts.Type, role: Role): Differences {
    const oldCases = casesOf(old);
    const nowCases = casesOf(now);
    const hasManyObjects = oldCases.filter(isOurObject).length > 1;
    const matched = new Set<ts.Type>();
    const found = oldCases.flatMap((oldCase): Differences => {
      const tag = hasManyObjects ? this.#tagOf(oldCase) : undefined;
      const candidates = nowCases.filter((nowCase) => tag === undefined || this.#mayHave(nowCase, tag));
      const best = closest(candidates, (nowCase) => this.compare(oldCase, nowCase, role));
      if (best !== undefined && !best.differences.some(isMismatch)) {
        matched.add(best.candidate);
        return below(tag === undefined ? "" : `<${tag.value}>`, best.differences);
      }
      const value = tag?.value ?? (oldCase.isLiteral() ? String(oldCase.value) : undefined);
      if (value !== undefined) return [{ path: `<${value}>`, what: "is gone" }];
      // A result may stop being undefined, for example. It must not lose all its cases.
      return role === "result" ? [] : [changed(old, now)];
    });
    if (role !== "result") return found;
    // A result may have a new code or a new kind of event, but no value of a whole new sort.
    const isExpected = (nowCase: ts.Type): boolean =>
      matched.has(nowCase) ||
      oldCases.some(
        (oldCase) =>
          (oldCase.isLiteral() && oldCase.flags === nowCase.flags) ||
          (this.#tagOf(oldCase) !== undefined && hasManyObjects && isOurObject(nowCase)) ||
          this.compare(oldCase, nowCase, role).every(({ owner }) => owner !== undefined),
      );
    return nowCases.every(isExpected) ? found : [...found, changed(old, now)];
  }

  /** The field that tells an object from the other cases of its union, such as `type: "send"`. */
  #tagOf(type: ts.Type): Tag | undefined {
    if (!isOurObject(type)) return undefined;
    const tags = type.getProperties().flatMap((field): Tag[] => {
      const literal = this.#checker.getTypeOfSymbol(field);
      return literal.isStringLiteral() ? [{ name: field.name, literal, value: literal.value }] : [];
    });
    return tags.find(({ name }) => name === "type" || name === "kind") ?? tags[0];
  }

  #mayHave(type: ts.Type, { name, literal }: Tag): boolean {
    const field = type.getProperty(name);
    return field !== undefined && this.#checker.isTypeAssignableTo(literal, this.#checker.getTypeOfSymbol(field));
  }

  #compareObjects(old: ts.Type, now: ts.Type, role: Role): Differences {
    const checker = this.#checker;
    const oldMembers = membersOf(old);
    const nowMembers = membersOf(now);
    const isUnrelated = oldMembers.size > 1 && ![...oldMembers.keys()].some((name) => nowMembers.has(name));
    if (isUnrelated) return [changed(old, now)];
    const found: Difference[] = [];
    for (const [name, member] of oldMembers) {
      const other = nowMembers.get(name);
      found.push(...below(`.${name}`, other ? this.#compareMembers(member, other, role) : GONE));
    }
    for (const [name, member] of role === "result" ? [] : nowMembers) {
      if (!oldMembers.has(name) && !isOptional(member)) found.push({ path: `.${name}`, what: "is new and required" });
    }
    for (const { keyType, type } of checker.getIndexInfosOfType(old)) {
      const other = checker.getIndexInfosOfType(now).find((info) => checker.isTypeAssignableTo(keyType, info.keyType));
      found.push(...below("[]", other ? this.compare(type, other.type, role) : GONE));
    }
    for (const kind of [ts.SignatureKind.Call, ts.SignatureKind.Construct]) {
      const overloads = signaturesOf(checker, now, kind);
      for (const signature of signaturesOf(checker, old, kind)) {
        const best = closest(overloads, (other) => this.#compareSignatures(signature, other, role));
        found.push(...(best?.differences ?? [{ path: "()", what: "cannot be called" }]));
      }
    }
    return found;
  }

  #compareMembers(old: ts.Symbol, now: ts.Symbol, role: Role): Differences {
    if (role === "result" && isOptional(now) && !isOptional(old)) return [{ path: "", what: "may be missing" }];
    if (role !== "result" && isOptional(old) && !isOptional(now)) return [{ path: "", what: "is required" }];
    if (isInherited(old) && isInherited(now)) return [];
    const was = this.#checker.getTypeOfSymbol(old);
    const is = this.#checker.getTypeOfSymbol(now);
    return this.compare(isOptional(old) && !isOptional(now) ? was.getNonNullableType() : was, is, role);
  }

  /** In the role of an `argument` the function is a callback: the library calls it. */
  #compareSignatures(old: ts.Signature, now: ts.Signature, role: Role): Differences {
    const found: Difference[] = [];
    for (const [index, parameter] of old.parameters.entries()) {
      // The compiler numbers a parameter that is taken apart, and so has no name.
      const path = `(${parameter.name.replace(/^__(\d+)$/, (_, place) => `#${Number(place) + 1}`)})`;
      const other = now.parameters[index];
      if (other === undefined) found.push({ path, what: "is gone" });
      else if (role === "result" && this.#mayOmit(parameter) && !this.#mayOmit(other)) {
        found.push({ path, what: "is required" });
      } else {
        const was = this.#parameterType(parameter);
        const is = this.#parameterType(other);
        found.push(...below(path, this.compare(was, is, OPPOSITE[role])));
      }
    }
    for (const added of role === "result" ? now.parameters.slice(old.parameters.length) : []) {
      if (!this.#mayOmit(added)) found.push({ path: `(${added.name})`, what: "is new and required" });
    }
    const result = old.getReturnType();
    if (result.flags & ts.TypeFlags.Void && role !== "argument") return found;
    return [...found, ...below("()", this.compare(result, now.getReturnType(), role))];
  }

  #parameterType(parameter: ts.Symbol): ts.Type {
    const declaration = parameter.valueDeclaration;
    // The type of a parameter with a default lacks the `undefined` that callers may pass.
    const hasDefault = declaration !== undefined && ts.isParameter(declaration) && declaration.initializer;
    const type = this.#checker.getTypeOfSymbol(parameter);
    return hasDefault ? this.#checker.getNullableType(type, ts.TypeFlags.Undefined) : type;
  }

  #mayOmit({ valueDeclaration: declaration }: ts.Symbol): boolean {
    if (declaration === undefined || !ts.isParameter(declaration)) return false;
    return declaration.dotDotDotToken !== undefined || this.#checker.isOptionalParameter(declaration);
  }
}

interface Tag {
  readonly name: string;
  readonly literal: ts.Type;
  readonly value: string;
}

/** The name that a declaration had in its release. */
export function plainName(symbol: ts.Symbol): string {
  return symbol.name.replace(/\$\d+$/, "");
}

/** The class, interface or alias of ours that gives a type its name. */
function namedBy(type: ts.Type): ts.Symbol | undefined {
  const symbol = type.aliasSymbol ?? type.getSymbol();
  const kinds = ts.SymbolFlags.Class | ts.SymbolFlags.Interface | ts.SymbolFlags.TypeAlias;
  return symbol !== undefined && symbol.flags & kinds && !symbol.declarations?.some(isForeign) ? symbol : undefined;
}

/** Picks the overload, or the case of a union, that fits best. */
function closest<Candidate>(
  candidates: readonly Candidate[],
  compare: (candidate: Candidate) => Differences,
): { readonly candidate: Candidate; readonly differences: Differences } | undefined {
  const distance = (differences: Differences): number =>
    differences.reduce((sum, each) => sum + (isMismatch(each) ? 1e6 : each.owner === undefined ? 1e3 : 1), 0);
  return candidates
    .map((candidate) => ({ candidate, differences: compare(candidate) }))
    .sort((a, b) => distance(a.differences) - distance(b.differences))[0];
}

/** Whether the compared types differ as a whole. */
function isMismatch({ owner, path }: Difference): boolean {
  return owner === undefined && path === "";
}

function changed(old: ts.Type, now: ts.Type): Difference {
  return { path: "", what: { old, now } };
}

function below(step: string, differences: Differences): Differences {
  return differences.map((each) => (each.owner === undefined ? { ...each, path: step + each.path } : each));
}

function casesOf(type: ts.Type): readonly ts.Type[] {
  return type.isUnion() ? type.types : [type];
}

function objectFlags(type: ts.Type): number {
  return type.flags & ts.TypeFlags.Object ? (type as ts.ObjectType).objectFlags : 0; // The flag proves it.
}

/** `App` for `App<X>`. */
function declaredBy(type: ts.Type): ts.Type {
  return objectFlags(type) & ts.ObjectFlags.Reference ? (type as ts.TypeReference).target : type; // The flag proves it.
}

function isInstance(type: ts.Type): boolean {
  return (objectFlags(declaredBy(type)) & ts.ObjectFlags.Class) !== 0 && isOurObject(type);
}

/** An object or function, but no array and no class or interface of somebody else. */
function isOurObject(type: ts.Type): boolean {
  if (type.isIntersection()) return type.types.every(({ flags }) => flags & ts.TypeFlags.Object);
  const symbol = type.getSymbol();
  if (!(type.flags & ts.TypeFlags.Object)) return false;
  if (symbol === undefined) return !(objectFlags(type) & ts.ObjectFlags.Reference);
  return !(symbol.flags & (ts.SymbolFlags.Class | ts.SymbolFlags.Interface) && symbol.declarations?.some(isForeign));
}

/** The public members. By custom, a name such as `_zod` is private too. */
function membersOf(type: ts.Type): ReadonlyMap<string, ts.Symbol> {
  const members = type
    .getProperties()
    .filter(({ name, flags }) => !/^(#|_[a-z])/.test(name) && !(flags & ts.SymbolFlags.Prototype))
    .filter(({ valueDeclaration }) => !isPrivate(valueDeclaration));
  // The compiler calls a member whose key is a symbol `__@name@number`.
  return new Map(members.map((member) => [member.name.replace(/^__@(.*?)(\$\d+)?@\d+$/, "[$1]"), member]));
}

function signaturesOf(checker: ts.TypeChecker, type: ts.Type, kind: ts.SignatureKind): readonly ts.Signature[] {
  return checker.getSignaturesOfType(type, kind).filter(({ declaration }) => !isPrivate(declaration));
}

function isPrivate(declaration: ts.Declaration | undefined): boolean {
  return declaration !== undefined && (ts.getCombinedModifierFlags(declaration) & ts.ModifierFlags.Private) !== 0;
}

/** A method of somebody else's class, such as `EventEmitter`, is the same on both sides. */
function isInherited({ flags, declarations }: ts.Symbol): boolean {
  return (flags & ts.SymbolFlags.Method) !== 0 && declarations?.every(isForeign) === true;
}

function isOptional(member: ts.Symbol): boolean {
  return (member.flags & ts.SymbolFlags.Optional) !== 0;
}
