import { expect } from 'vitest';
import { testInBrowser } from '../src/browser-test.ts';

const screen = { width: 1280, height: 800 };

const orderOf = (...fields: object[]): string =>
  JSON.stringify({ type: 'record', name: 'Order', fields: [{ name: 'item', type: 'string' }, ...fields] });

testInBrowser('a record is written with a schema, shown by it and found by its fields', screen, async (test) => {
  const { page, createTopic, register, open } = test;
  await createTopic('meals');
  await register('meals-value', orderOf());
  await open('topics/meals');
  for (const item of ['soup', 'cake']) {
    await page.getByRole('button', { name: 'Produce a record', disabled: false }).click();
    const form = page.getByRole('dialog', { name: 'Produce a record' });
    const value = form.getByRole('textbox', { name: 'Value', exact: true });
    await expect.poll(() => value.inputValue()).toBe('{\n  "item": ""\n}');
    await value.fill('{"item": 7}');
    await form.getByRole('button', { name: 'Produce', exact: true }).click();
    await form.getByText('the value does not fit meals-value: item: 7 is not a string').waitFor();
    await value.fill(JSON.stringify({ item }));
    await form.getByRole('button', { name: 'Produce', exact: true }).click();
    await form.waitFor({ state: 'detached' });
  }
  const filter = page.getByRole('searchbox', { name: 'Filter' });
  await filter.fill('value.item == soup');
  await filter.press('Enter');
  await page.getByText('1 found in 2 records').waitFor();
  await page.getByRole('button', { name: /{"item":"soup"}/ }).click();
  await page.getByText('{\n  "item": "soup"\n}', { exact: true }).waitFor();
  await page.getByRole('link', { name: /^Avro schema \d+$/ }).click();
  await page.getByRole('heading', { name: 'meals-value' }).waitFor();
});

testInBrowser('the versions of a schema are compared', screen, async (test) => {
  const { page, register, open } = test;
  await register('drinks-value', orderOf());
  await register('drinks-value', orderOf({ name: 'size', type: 'int', default: 0 }));
  await open('schemas');
  await page.getByRole('link', { name: 'drinks-value' }).click();
  await page.getByText('Consumers with either version can read records of both.').waitFor();
  expect(await page.locator('.diff .added').allTextContents()).toEqual([expect.stringContaining('"size"')]);
  await page.getByRole('combobox', { name: 'Changes since' }).selectOption('nothing');
  await expect.poll(() => page.locator('.diff .added').count()).toBe(0);
  await page.getByRole('combobox', { name: 'Version' }).selectOption('1');
  await expect.poll(() => page.locator('.diff').textContent()).not.toContain('"size"');
});
