/** The topic that lists which dead letters of this topic were replayed or dismissed. */
export function receiptTopicOf(deadLetterTopic: string): string {
  return `${deadLetterTopic}.replayed`;
}
