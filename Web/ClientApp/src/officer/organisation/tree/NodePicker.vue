<script setup lang="ts">
import { onMounted, ref, shallowRef, watch } from 'vue'
import { refusalOf } from '@/shared/api/refusal'
import { readTree, type NodeKind, type TreeNode } from './api'
import type { Refusal } from '@/shared/api/wire'
import { vFault } from '@/shared/components/faults'
import RefusalNote from '@/shared/components/RefusalNote.vue'
import { useFormat } from '@/shared/format/useFormat'

/** Finds one node by its name among those that the officer looks after. */
const props = defineProps<{
  label: string
  required?: boolean
  except?: string
  kinds?: readonly NodeKind[]
}>()
const chosen = defineModel<TreeNode>()
const { t, term } = useFormat()
const typed = ref('')
const hits = shallowRef<TreeNode[]>([])
const tops = shallowRef<TreeNode[]>([])
const refusal = ref<Refusal>()
const fits = (it: TreeNode) => it.id !== props.except && (!props.kinds || props.kinds.includes(it.kind))

let asked = 0
async function search() {
  const turn = ++asked
  refusal.value = undefined
  try {
    if (!tops.value.length) tops.value = (await readTree()).nodes
    const text = typed.value.trim()
    const pages = await Promise.all(tops.value.map((it) => readTree(it.id, undefined, text || undefined)))
    if (turn !== asked) return
    const found = pages.flatMap((it) => it.nodes)
    hits.value = (text ? found : [...tops.value, ...found]).filter(fits).slice(0, 20)
  } catch (error) {
    if (turn === asked) refusal.value = refusalOf(error)
  }
}
onMounted(search)
let wait = 0
watch(typed, () => {
  window.clearTimeout(wait)
  wait = window.setTimeout(() => void search(), 250)
})
</script>

<template>
  <fieldset class="field">
    <legend class="legend">{{ label }}</legend>
    <input
      v-model="typed"
      v-fault="required && !chosen && t('fault.choose')"
      class="input"
      type="search"
      maxlength="60"
      :aria-label="t('tree.form.pick')"
      :placeholder="t('tree.form.pick')"
      data-testid="pick-search"
    />
    <RefusalNote :refusal="refusal" />
    <p v-if="!hits.length && typed" class="small quiet" role="status">{{ t('tree.noneFound') }}</p>
    <div class="hits">
      <label
        v-for="it in hits"
        :key="it.id"
        class="hit"
        :class="{ on: chosen?.id === it.id }"
        data-testid="pick-hit"
      >
        <input type="radio" name="pick" :checked="chosen?.id === it.id" @change="chosen = it" />
        <span
          >{{ it.name }}
          <span class="small quiet"
            >{{ term('kind', it.kind) }}<template v-if="it.parentName"> · {{ it.parentName }}</template></span
          ></span
        >
      </label>
    </div>
  </fieldset>
</template>

<style scoped>
.hits {
  display: grid;
  max-height: 220px;
  overflow: auto;
  border: 1px solid var(--line);
  border-radius: var(--r-m);
}
.hits:empty {
  display: none;
}
.hit {
  display: flex;
  gap: 10px;
  align-items: center;
  min-height: 42px;
  padding: 4px 12px;
}
.hit.on {
  background: var(--sunken);
}
</style>
