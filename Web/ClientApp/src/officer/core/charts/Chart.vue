<script setup lang="ts">
import { onMounted, onUnmounted, ref, watch } from 'vue'
import { init, type Option } from './echarts'

const props = defineProps<{ title: string; option: Option }>()
const box = ref<HTMLElement>()
let chart: ReturnType<typeof init> | undefined
let resized: ResizeObserver | undefined

onMounted(() => {
  if (!box.value) return
  chart = init(box.value)
  chart.setOption(props.option)
  resized = new ResizeObserver(() => chart?.resize())
  resized.observe(box.value)
})
watch(
  () => props.option,
  (option) => chart?.setOption(option),
)
onUnmounted(() => {
  resized?.disconnect()
  chart?.dispose()
})
</script>

<template>
  <figure class="card">
    <figcaption>
      <h2>{{ title }}</h2>
    </figcaption>
    <div ref="box" class="box" role="img" :aria-label="title" />
  </figure>
</template>

<style scoped>
figure {
  min-width: 0;
}
.box {
  height: 240px;
}
</style>
