/** A finger that travels further has been taken off the control on purpose. */
const SLIP_PX = 10

/**
 * Cards and banners arrive by themselves and move what stands below them. If that happens during a press, the browser
 * drops the click or gives it to whatever is there now. This gives it to the control that was pressed.
 */
export function guardPresses() {
  let press: PointerEvent
  let pressed: HTMLElement | null
  let top: number | undefined
  addEventListener(
    'pointerdown',
    (event) => {
      press = event
      pressed = (event.target as Element).closest('a,button,label,summary')
      top = pressed?.getBoundingClientRect().top
    },
    true,
  )
  addEventListener(
    'click',
    (event) => {
      const control = pressed
      pressed = null
      // A click without a count comes from the keyboard or a script.
      if (!event.detail || !control?.offsetHeight || control.contains(event.target as Node)) return
      if (control.getBoundingClientRect().top === top) return
      if (Math.hypot(event.clientX - press.clientX, event.clientY - press.clientY) > SLIP_PX) return
      event.stopImmediatePropagation()
      event.preventDefault()
      control.click()
    },
    true,
  )
}
