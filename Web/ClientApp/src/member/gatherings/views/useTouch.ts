/** After the finger is lifted, or the mouse or the list has come to rest. */
const REST_MS = 1_500

/** Whether somebody is pointing at a list or scrolling it. Give `listeners` to the list. */
export function useTouch() {
  let isDown = false
  let movedAt = -Infinity
  const moved = () => void (movedAt = performance.now())
  function lifted() {
    isDown = false
    moved()
  }
  return {
    isTouched: () => isDown || performance.now() - movedAt < REST_MS,
    // Touch events, because a finger that scrolls cancels its pointer.
    listeners: {
      touchstartPassive: () => void (isDown = true),
      touchend: lifted,
      touchcancel: lifted,
      pointermove: moved,
      scrollPassive: moved,
    },
  }
}
