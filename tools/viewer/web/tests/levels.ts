/** Plays the levels of "Write the loop" on a page. */
import type { Page } from 'playwright-core';

export const editor = (page: Page) => page.locator('.level-editor [role=textbox]');

/** The code in the editor. */
export async function codeOf(page: Page): Promise<string> {
  await editor(page).waitFor();
  return (await page.locator('.level-editor .cm-line').allTextContents()).join('\n');
}

/** Presses Test, after replacing the code if there is any. Returns the sentence of the verdict. */
export async function tested(page: Page, code?: string): Promise<string> {
  if (code !== undefined) await editor(page).fill(code);
  await page.locator('.level-work .main').click();
  return verdict(page);
}

export async function verdict(page: Page): Promise<string> {
  await page.locator('.level[aria-busy=false] .level-verdict').waitFor({ timeout: 60_000 });
  return (await page.locator('.level-verdict').innerText()).trim();
}
