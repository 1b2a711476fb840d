<script setup lang="ts">
import qrcode from 'qrcode-generator'
import { computed } from 'vue'

/** An address as a QR code, drawn here: no picture is fetched and nobody else learns of it. Black on white in the dark too. */
const props = defineProps<{ address: string }>()
/** Blank modules around the code, as the standard asks. */
const QUIET = 4
const code = computed(() => {
  const made = qrcode(0, 'M')
  made.addData(props.address)
  made.make()
  const size = made.getModuleCount()
  let path = ''
  for (let row = 0; row < size; row++)
    for (let column = 0; column < size; column++)
      if (made.isDark(row, column)) path += `M${column + QUIET} ${row + QUIET}h1v1h-1z`
  return { path, size: size + 2 * QUIET }
})
</script>

<template>
  <svg
    :viewBox="`0 0 ${code.size} ${code.size}`"
    role="img"
    shape-rendering="crispEdges"
    data-testid="qr"
    :data-address="address"
  >
    <rect width="100%" height="100%" fill="#fff" />
    <path :d="code.path" fill="#000" />
  </svg>
</template>
