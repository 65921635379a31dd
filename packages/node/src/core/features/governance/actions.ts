/** The ballot actions of governance: those on members, on the service's keys, and on users. */

import type { CryptoSuite } from "@sealane/crypto";
import { unknownRoleText } from "../../../app/log/roles.js";
import { LOG_APP, recordedApp } from "../../../app/ownership.js";
import { assertMayPut, assertMayVoteOn, putUser, removeUser, userWith } from "../../../app/users.js";
import { malformed } from "../../../base/errors.js";
import type { Action, Actions } from "../../feature.js";
import { formerServices } from "../../state/tables.js";
import type { MemberAction } from "./members.js";
import { isMemberActionDone, prepareMemberAction, prepareName } from "./members.js";
import { prepareNewSecret } from "./rotate-ledger-secret.js";
import type { ServiceState } from "./rotate-service-key.js";
import { prepareNewServiceKey } from "./rotate-service-key.js";
import { memberNames } from "./tables.js";

export function governanceActions(suite: CryptoSuite, keysNow: () => ServiceState): Actions {
  const onMembers: Action<MemberAction> = {
    isInEffect: (tx, action) => isMemberActionDone(tx, action, suite),
    prepare: (tx, action) => prepareMemberAction(tx, action, suite, keysNow().secrets),
  };
  return {
    "add-member": onMembers,
    "remove-member": onMembers,
    "set-recovery-threshold": onMembers,
    "name-member": {
      isInEffect: (tx, { memberId, name }) => tx.map(memberNames).get(memberId) === name,
      prepare: (tx, { memberId, name }) => prepareName(tx, memberId, name),
    },
    "rotate-ledger-secret": {
      isInEffect: (_, { current }) => current < keysNow().secrets.current.from,
      prepare: (tx, { current }) => prepareNewSecret(tx, suite, keysNow().secrets, current),
    },
    "rotate-service-key": {
      isInEffect: (tx, { current }) => tx.map(formerServices).has(current),
      prepare: (tx, { current }) => prepareNewServiceKey(tx, suite, keysNow(), current),
    },
    "set-user": {
      isInEffect(tx, { userId, user }) {
        assertMayVoteOn(tx, userId, user.roles);
        return JSON.stringify(userWith(tx, userId)) === JSON.stringify(user);
      },
      prepare(tx, { userId, user }) {
        assertMayPut(tx, userId, user);
        const unknown = recordedApp(tx) === LOG_APP ? unknownRoleText(user.roles) : undefined;
        if (unknown !== undefined) throw malformed(unknown);
        return () => putUser(tx, userId, user);
      },
    },
    "remove-user": {
      isInEffect(tx, { userId }) {
        assertMayVoteOn(tx, userId, []);
        return userWith(tx, userId) === undefined;
      },
      prepare: (tx, action) => () => removeUser(tx, action.userId),
    },
  };
}
