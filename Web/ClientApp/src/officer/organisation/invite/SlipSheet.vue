<script setup lang="ts">
import { computed } from 'vue'
import QrCode from '@/shared/pages/QrCode.vue'
import type { Invitee } from '@/shared/api/schema'
import { useFormat } from '@/shared/format/useFormat'
import PersonName from '@/shared/pages/PersonName.vue'
import { nameOf } from '@/shared/pages/people'
import './print.css'

/** The slips as they are printed and cut apart. Each branch begins a page. */
const props = defineProps<{ slips: (Invitee & { code: string })[]; origin: string; until: number }>()
const { t, dayOnly } = useFormat()
/** Officers of many branches get theirs from one hand, and share their pages. */
const piles = computed(() => {
  const pileOf = (it: Invitee) =>
    props.slips.some((one) => one.branch === it.branch && !one.hasPost) ? it.branch : ''
  const names = props.slips.map(pileOf)
  return [...new Set(names)].map((name) => props.slips.filter((_, nth) => names[nth] === name))
})
</script>

<template>
  <div class="slip-sheet">
    <ul v-for="(pile, nth) in piles" :key="nth">
      <li v-for="it in pile" :key="it.member" data-testid="slip">
        <QrCode
          :address="`${origin}/join#${it.code}`"
          :aria-label="t('invite.slips.of', { name: nameOf(it) })"
        />
        <div>
          <h3><PersonName :of="it" /></h3>
          <p>{{ it.branch }}</p>
          <p>{{ t('invite.slips.scan') }}</p>
        </div>
        <p class="foot">
          {{ t('invite.slips.type', { address: `${origin}/join` }) }} <b>{{ it.code }}</b><br />
          {{ t('invite.slips.own', { day: dayOnly(until) }) }}
        </p>
      </li>
    </ul>
  </div>
</template>

<style scoped>
ul {
  display: grid;
  grid-template-columns: repeat(auto-fill, minmax(min(100%, 20rem), 1fr));
}
li {
  display: grid;
  grid-template-columns: 120px minmax(0, 1fr);
  align-items: center;
  align-content: start;
  gap: 4px 8px;
  margin: 0 -1px -1px 0;
  padding: 12px;
  border: 1px dashed var(--edge);
  background: var(--surface);
  font-size: 0.9375rem;
  line-height: 1.45;
}
h3 {
  font-size: 1.1875rem;
}
.foot {
  grid-column: 1 / -1;
  font-size: 0.8125rem;
}
.foot b {
  white-space: nowrap;
}
@media print {
  ul {
    grid-template-columns: 1fr 1fr;
  }
  ul + ul {
    break-before: page;
  }
  li {
    background: none;
    color: #000;
    break-inside: avoid;
  }
}
</style>
