import { readFile } from 'node:fs/promises';
import { expect } from 'vitest';
import { testInBrowser } from '../src/browser-test.ts';

const screen = { width: 1280, height: 800 };
const phone = { width: 360, height: 740 };

testInBrowser('a record is sent by the form and appears at once, all by keyboard', screen, async (test) => {
  const { page, createTopic, open } = test;
  await createTopic('orders', 3);
  await open('topics/orders');
  await page.getByText('No records yet').waitFor();

  await page.getByRole('button', { name: 'Produce a record', disabled: false }).press('Enter');
  const form = page.getByRole('dialog', { name: 'Produce a record' });
  // The dialog begins with its first field.
  expect(await form.getByRole('textbox', { name: /^Key/ }).evaluate((field) => field === document.activeElement)).toBe(
    true,
  );
  await page.keyboard.type('customer-7');
  await form.getByRole('textbox', { name: 'Value', exact: true }).fill('{"id":12345678901234567890,"items":[]}');
  await form.getByRole('button', { name: 'Add a header' }).press('Space');
  await form.getByLabel('Name of header 1').fill('source');
  await form.getByLabel('Value of header 1').fill('web');
  await form.getByRole('button', { name: 'Produce', exact: true, disabled: false }).press('Enter');
  await form.waitFor({ state: 'detached' });

  const record = page.getByRole('button', { name: /customer-7/ });
  await record.press('Enter');
  const opened = page.getByRole('listitem').filter({ has: record });
  // The number has more digits than one of JavaScript.
  await opened.getByText('{\n  "id": 12345678901234567890,\n  "items": []\n}', { exact: true }).waitFor();
  expect(await opened.getByRole('definition').allTextContents()).toContain('web');
  await record.press('Enter');
  expect(await record.getAttribute('aria-expanded')).toBe('false');
});

testInBrowser('text of users stays text, and does not break the layout', phone, async (test) => {
  const { page, createTopic, produce, open } = test;
  await createTopic('odd');
  const long = 'w'.repeat(1_000_000);
  await produce(
    'odd',
    {
      key: '<img src=x onerror=alert(1)>',
      value: '<script>alert(1)</script>',
      headers: [{ name: '<b>', value: '<i>' }],
    },
    { key: 'a\u0000b\nc', value: '\u202eabc\u202c שלום' },
    { key: { base64: 'AP8=' }, value: null },
    { key: 'k'.repeat(5000), value: long },
  );
  page.on('dialog', (dialog) => expect.unreachable(dialog.message()));
  await open('topics/odd');

  const records = page.getByRole('list', { name: 'Records' }).getByRole('listitem');
  await records.nth(3).waitFor();
  expect(await records.nth(3).getByRole('button').textContent()).toContain('<script>alert(1)</script>');
  expect(await records.nth(2).getByRole('button').textContent()).toContain('a\\0b\\nc\\u202eabc\\u202c שלום');
  expect(await records.nth(1).getByRole('button').textContent()).toContain('00 fftombstone');
  for (const index of [0, 4]) {
    await page
      .locator('button.record-line')
      .nth(index === 4 ? 3 : index)
      .click();
    await page.locator('.record-details pre').last().waitFor();
    expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(phone.width);
  }
  expect(await page.locator('main :is(img, script, b, i)').count()).toBe(0);
});

testInBrowser('records are found by an expression, from any place', screen, async (test) => {
  const { page, createTopic, produce, open } = test;
  await createTopic('totals', 2);
  await produce('totals', ...Array.from({ length: 60 }, (_, total) => ({ value: JSON.stringify({ total }) })));
  await open('topics/totals');
  const records = page.getByRole('list', { name: 'Records' }).getByRole('listitem');
  await page.getByRole('button', { name: 'Show older records' }).click();
  await expect.poll(() => records.count()).toBe(60);

  const filter = page.getByRole('searchbox', { name: 'Filter' });
  await filter.fill('value.total >= 58');
  await filter.press('Enter');
  await page.getByText('2 found in 60 records').waitFor();
  expect(await records.allTextContents()).toEqual([
    expect.stringContaining('{"total":59}'),
    expect.stringContaining('{"total":58}'),
  ]);
  await page.getByRole('combobox', { name: 'Where to begin' }).selectOption('From the beginning');
  await expect.poll(() => records.first().textContent()).toContain('{"total":58}');
  expect(page.url()).toContain('from=oldest');

  const saving = page.waitForEvent('download');
  await page.getByRole('link', { name: 'CSV' }).click();
  const saved = await saving;
  expect(saved.suggestedFilename()).toBe('totals.csv');
  expect(await readFile(await saved.path(), 'utf8')).toMatch(
    /^\ufeff"time, UTC".*\r\n.*total"":58}".*\r\n.*total"":59}",,\r\n$/,
  );

  await filter.fill('value.total >');
  await filter.press('Enter');
  await page.getByRole('alert').getByText('expected text, a number, true, false or null').waitFor();
  // There is no search that could be continued.
  expect(await page.getByRole('button', { name: 'Continue' }).count()).toBe(0);
});

testInBrowser('an opened record keeps its place until the user wants the new ones', screen, async (test) => {
  const { page, createTopic, produce, open } = test;
  await createTopic('busy');
  await produce('busy', { value: 'first' });
  await open('topics/busy');
  const records = page.locator('button.record-line');
  await records.click();
  const place = await records.boundingBox();

  await produce('busy', { value: 'second' }, { value: 'third' });
  const more = page.getByRole('button', { name: '2 new records' });
  await more.waitFor();
  expect(await records.boundingBox()).toEqual(place);

  await more.press('Enter');
  await expect.poll(() => records.count()).toBe(3);
  await records.nth(2).press('Enter');
  // None is open and none waits: the list goes on automatically.
  await produce('busy', { value: 'fourth' });
  await expect.poll(() => records.count()).toBe(4);
});

testInBrowser('a topic that was created again shows its new records only', screen, async (test) => {
  const { page, url, createTopic, produce, open } = test;
  await createTopic('again');
  await produce('again', { value: 'old 1' }, { value: 'old 2' });
  await open('topics/again');
  const records = page.locator('button.record-line');
  await expect.poll(() => records.count()).toBe(2);
  await fetch(`${url}/api/v1/topics/again`, { method: 'DELETE' });
  await createTopic('again');
  await produce('again', { value: 'new 1' });
  await expect.poll(() => records.allTextContents()).toEqual([expect.stringContaining('new 1')]);
});

testInBrowser('a record has an address of its own', phone, async (test) => {
  const { page, createTopic, produce, open } = test;
  await createTopic('linked');
  await produce('linked', { value: 'one' }, { value: 'two' });
  await open('topics/linked');
  await page.locator('button.record-line').last().click();
  const address = await page.getByRole('link', { name: 'Link to this record' }).getAttribute('href');
  await produce('linked', { value: 'three' });

  await open(address?.replace('#/', '') ?? '');
  await page.getByRole('code').or(page.locator('pre')).getByText('one', { exact: true }).waitFor();
  await page.getByRole('link', { name: 'Records from here on' }).click();
  await expect.poll(() => page.locator('button.record-line').count()).toBe(3);
});

testInBrowser('a value is decoded with the Avro schema that the user gives once', phone, async (test) => {
  const { page, createTopic, produce, open } = test;
  await createTopic('binary');
  // A schema id, then the example of Avro's specification.
  await produce('binary', { value: { base64: Buffer.from('0000000007' + '3606666f6f', 'hex').toString('base64') } });
  await open('topics/binary');
  await page.locator('button.record-line').click();
  await page.getByRole('button', { name: 'Avro' }).last().click();
  const fields = '[{"name":"a","type":"long"},{"name":"b","type":"string"}]';
  const schema = page.getByRole('textbox', { name: /^Schema/ });
  await schema.pressSequentially(`{"type":"record","name":"test","fields":${fields}}`);
  const decoded = page.getByText('{\n  "a": 27,\n  "b": "foo"\n}', { exact: true });
  await decoded.waitFor();

  await page.reload();
  await page.locator('button.record-line').click();
  await decoded.waitFor();
});

testInBrowser('a record is produced again with all its bytes', screen, async (test) => {
  const { page, url, createTopic, produce, open } = test;
  await createTopic('copied');
  const binary = { base64: 'AP8=' };
  const headers = [
    { name: 'binary', value: binary },
    { name: 'none', value: null },
  ];
  await produce('copied', { key: binary, value: binary, headers });
  await open('topics/copied');
  await page.locator('button.record-line').click();
  const again = async (change: () => Promise<void>): Promise<void> => {
    await page.getByRole('button', { name: 'Produce again' }).click();
    await page.getByPlaceholder('2 bytes, as in the record').first().waitFor();
    await change();
    await page.getByRole('button', { name: 'Produce', exact: true }).click();
    await page.getByRole('dialog').waitFor({ state: 'detached' });
  };
  await again(async () => {});
  await again(() => page.getByLabel('Without the key').check());

  const [first, second, third] = await Promise.all(
    [0, 1, 2].map(async (offset) => {
      const response = await fetch(`${url}/api/v1/topics/copied/partitions/0/records/${offset}`);
      const { key, value, headers: read } = (await response.json()) as Record<string, unknown>;
      return { key, value, headers: read };
    }),
  );
  expect(first).toMatchObject({ key: binary, headers: [{ value: binary }, { value: null }] });
  expect(second).toEqual(first);
  expect(third).toEqual({ ...first, key: null });
});
