// Chooses an action in the menu of a row.
export async function chooseAction(page, row, action) {
  await page.getByRole('button', { name: `Actions for ${row}` }).click();
  await page.getByRole('button', { name: action, exact: true }).click();
}
