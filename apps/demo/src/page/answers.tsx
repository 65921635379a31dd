/** What a visitor should know at the end. */
const ANSWERS: readonly { readonly question: string; readonly answer: string }[] = [
  {
    question: "What do nodes check about each other?",
    answer:
      "That the service has signed the certificate of the other node, that the node has the key in it, and that it answers now. Both sides check, and they do it again for each new key.",
  },
  {
    question: "What does the network see?",
    answer:
      "Who talks to whom, how much, and how far the ledger is. It sees no record and no request. If it changes, repeats or invents a message, the receiver refuses it.",
  },
  {
    question: "Why is a committed write safe?",
    answer:
      "More than half of the nodes have it on their disks before the client hears “committed”. Any new primary needs the votes of more than half too. So one of its voters has the write, and votes only for a node that has it as well.",
  },
  {
    question: "How do I prove a write to my auditor?",
    answer:
      "Send them its proof, or one file with all changes of a period. Anybody who has the service certificate can check what was written, by whom and when, without asking a node. If they also run a witness, even the operators cannot swap a change that it has cosigned for another.",
  },
];

export function Answers() {
  return (
    <section id="answers" aria-labelledby="answers-title">
      <h2 id="answers-title">What you have seen</h2>
      <dl class="answers">
        {ANSWERS.map(({ question, answer }) => (
          <div key={question}>
            <dt>{question}</dt>
            <dd>{answer}</dd>
          </div>
        ))}
      </dl>
    </section>
  );
}
