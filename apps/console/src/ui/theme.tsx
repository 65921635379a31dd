/** The colours: light, dark, or the choice of the system. The browser remembers them. */
import { effect, signal } from "@preact/signals";
import { Segments } from "./segments.js";

type Theme = "system" | "light" | "dark";

const STORED_AS = "sealane-theme";
const THEMES: readonly { readonly value: Theme; readonly label: string }[] = [
  { value: "system", label: "Auto" },
  { value: "light", label: "Light" },
  { value: "dark", label: "Dark" },
];

const theme = signal<Theme>(stored());

export function Themes() {
  return <Segments label="Colours" choices={THEMES} chosen={theme.value} onChoose={(value) => (theme.value = value)} />;
}

export function applyTheme(): void {
  effect(() => {
    if (theme.value === "system") delete document.documentElement.dataset.theme;
    else document.documentElement.dataset.theme = theme.value;
    try {
      localStorage.setItem(STORED_AS, theme.value);
    } catch {
      // A browser without storage forgets the choice.
    }
  });
}

function stored(): Theme {
  try {
    const value = localStorage.getItem(STORED_AS);
    return value === "light" || value === "dark" ? value : "system";
  } catch {
    return "system";
  }
}
