/**
 * Memoizes the comparison of pairs of types. Types can be recursive, so a comparison may reach the pair that it is
 * still comparing.
 *
 * Such a pair is assumed to be compatible. If that turns out to be wrong, the positive results that may have relied
 * on the assumption are discarded. Negative results remain valid.
 */
export class PairAnswers<T extends object> {
  private readonly answers = new Map<T, Map<T, boolean>>();
  private readonly positive: [T, T][] = [];

  ask(reader: T, writer: T, compare: () => boolean): boolean {
    let answers = this.answers.get(reader);
    if (answers === undefined) {
      answers = new Map();
      this.answers.set(reader, answers);
    }
    const known = answers.get(writer);
    if (known !== undefined) return known;
    const start = this.positive.push([reader, writer]) - 1;
    answers.set(writer, true);
    if (compare()) return true;
    for (const [one, other] of this.positive.splice(start)) this.answers.get(one)?.delete(other);
    answers.set(writer, false);
    return false;
  }
}
