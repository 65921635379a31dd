import type { ReactNode } from "react";
import { USERS } from "./event";
import "./style.css";

export const metadata = { title: "Invoices", icons: "data:," };

export default function Layout({ children }: { children: ReactNode }): ReactNode {
  return (
    <html lang="en">
      <body>
        <nav>
          <a href="/">Decide</a>
          {USERS.map((user) => (
            <a key={user} href={`/users/${encodeURIComponent(user)}`}>
              Events of {user}
            </a>
          ))}
          <a href="/report">Last month's report</a>
        </nav>
        <main>{children}</main>
      </body>
    </html>
  );
}
