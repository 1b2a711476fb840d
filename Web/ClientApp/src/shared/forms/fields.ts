/** A form's fields as the person sees them, whichever component holds their values. */
export type Field = HTMLInputElement | HTMLTextAreaElement | HTMLSelectElement
export type Value = string | boolean

const NEVER_READ = ['password', 'search', 'file', 'hidden']

const isTick = (it: Field): it is HTMLInputElement => it.type === 'checkbox' || it.type === 'radio'
export const isText = (it: Field): it is HTMLInputElement | HTMLTextAreaElement =>
  ['textarea', 'text', 'tel', 'email', 'url', 'number'].includes(it.type)
export const valueOf = (it: Field): Value => (isTick(it) ? it.checked : it.value)

export const fieldsOf = (form?: HTMLFormElement): Field[] =>
  [...(form?.querySelectorAll<Field>('input, textarea, select') ?? [])].filter(
    (it) =>
      it.closest('form') === form && !NEVER_READ.includes(it.type) && it.autocomplete !== 'one-time-code',
  )

function labelOf(field: Field): string {
  const parts = [...(field.labels?.[0]?.childNodes ?? [])].filter(
    (it) => it.nodeType !== Node.COMMENT_NODE && !it.contains(field),
  )
  return field.getAttribute('aria-label') ?? parts.map((it) => it.textContent?.trim()).find(Boolean) ?? ''
}

function ownName(field: Field): string {
  const name = field.dataset.testid ?? field.dataset.name
  return isTick(field) ? `${name ?? (field.name || labelOf(field))} ${field.value}` : (name ?? labelOf(field))
}

/** By a name that is the same when the form is opened again. */
export function fieldsByName(form?: HTMLFormElement): Map<string, Field> {
  const found = new Map<string, Field>()
  for (const field of fieldsOf(form)) {
    let name = ownName(field)
    while (found.has(name)) name += '+'
    found.set(name, field)
  }
  return found
}

export function describe(field: Field): string {
  if (field.type === 'radio') return valueOf(field) ? labelOf(field) : ''
  if (isTick(field)) return `${field.checked ? '☑' : '☐'} ${labelOf(field)}`
  const text = field instanceof HTMLSelectElement ? field.options[field.selectedIndex]?.text : field.value
  return [labelOf(field), text?.trim() || '—'].filter(Boolean).join('：')
}

/** Fills it in as a person would. False where it does not offer that value, or not yet. */
export function fill(field: Field, value: Value): boolean {
  if (valueOf(field) === value) return true
  if (field.disabled) return false
  if (field instanceof HTMLSelectElement && ![...field.options].some((it) => it.value === value)) return false
  // Choosing one of a group clears the others.
  if (field.type === 'radio' && !value) return true
  Object.assign(field, isTick(field) ? { checked: value } : { value })
  for (const type of ['input', 'change']) field.dispatchEvent(new Event(type, { bubbles: true }))
  return true
}

/** Puts the label of the field that is too long in place of its path in the request, such as `agenda[0].title`. */
export function labelled(sentence: string, path: string): string {
  const named = document.querySelectorAll<Field>(`[data-name$=".${path.replace(/.*\.|\W.*/g, '')}"]`)
  const field = [...named].find((it) => it.validity.customError)
  return field ? sentence.replace(`“${path}”`, () => `“${labelOf(field)}”`) : sentence
}
