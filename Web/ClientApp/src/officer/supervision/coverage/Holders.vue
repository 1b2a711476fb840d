<script setup lang="ts">
import { shallowRef } from 'vue'
import { get } from '@/shared/api/http'
import type { TieHolder } from '@/shared/api/schema'
import { useFormat } from '@/shared/format/useFormat'
import { usePaged } from '@/shared/reading/usePaged'
import PersonName from '@/shared/pages/PersonName.vue'
import HolderSheet from './HolderSheet.vue'
import Lines from './Lines.vue'

/** Instructors and committee members in tree order, with their enterprises and the ties that they lack. */
const props = defineProps<{ node: string; missing: boolean }>()
const emit = defineEmits<{ changed: [] }>()
const { t } = useFormat()
const lines = usePaged(
  (_, after) => get('/api/instructors/people', { node: props.node, missing: props.missing, after }),
  { key: () => [props.missing, props.node] },
)
const open = shallowRef<TieHolder>()
const lacks = (it: TieHolder) =>
  [
    it.overloaded && t('coverage.overloaded'),
    it.missingLarge && t('coverage.missingLarge', { n: it.missingLarge }),
    it.missingSocial && t('coverage.missingSocial', { n: it.missingSocial }),
  ]
    .filter(Boolean)
    .join(' · ')

function changed() {
  void lines.load()
  emit('changed')
}
</script>

<template>
  <Lines
    :list="lines"
    :empty="t(missing ? 'coverage.noneMissing' : 'coverage.noHolder')"
    :heading="(it) => it.nodeName"
  >
    <template #default="{ it }">
      <strong><PersonName :of="it" /></strong> <span class="tag">{{ t(`coverage.post.${it.kind}`) }}</span>
      <p class="small quiet">
        {{ t('coverage.load', { n: it.enterprises }) }}
        <template v-if="it.enterprises"> · {{ t('coverage.visitedOf', { n: it.visited }) }}</template>
      </p>
      <p v-if="lacks(it)" class="small">{{ lacks(it) }}</p>
    </template>
    <template #act="{ it }">
      <button type="button" class="button slim" data-testid="holder-open" @click="open = it">
        {{ t('coverage.theirs') }}<span class="sr-only"><PersonName :of="it" /></span>
      </button>
    </template>
  </Lines>
  <HolderSheet v-if="open" :holder="open" @changed="changed" @close="open = undefined" />
</template>
