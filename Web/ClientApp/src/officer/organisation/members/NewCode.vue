<script setup lang="ts">
import { ref, shallowRef } from 'vue'
import { giveCode, type MemberLine } from '@/member/organisation/rights/api'
import FormSheet from '@/shared/components/FormSheet.vue'
import Sheet from '@/shared/components/Sheet.vue'
import { spaced } from '@/shared/format/number'
import { useFormat } from '@/shared/format/useFormat'
import { nameOf } from '@/shared/pages/people'

/** A new sign-in code for a forgotten password, shown once. */
const props = defineProps<{ person: MemberLine }>()
const { t } = useFormat()
const asking = ref(false)
const given = shallowRef<{ code: string; number?: string }>()

const give = async () => {
  given.value = await giveCode(props.person.member)
  asking.value = false
}
</script>

<template>
  <div class="spread">
    <p class="small quiet">{{ t('members.code.when') }}</p>
    <button type="button" class="button slim" data-testid="code-ask" @click="asking = true">
      {{ t('members.code.new') }}
    </button>
  </div>
  <FormSheet
    v-if="asking"
    :title="t('members.code.ask', { name: nameOf(person) })"
    :confirm="t('members.code.give')"
    testid="code-confirm"
    :run="give"
    @close="asking = false"
  >
    <p>{{ t('members.code.check') }}</p>
    <p class="quiet">{{ t('members.code.effect') }}</p>
  </FormSheet>
  <Sheet v-else-if="given" :title="t('members.code.of', { name: nameOf(person) })" @close="given = undefined">
    <p class="code" data-testid="code">
      <span v-for="part in given.code.split('-')" :key="part">{{ part }}</span>
    </p>
    <p v-if="given.number">{{ t('members.code.number', { number: spaced(given.number) }) }}</p>
    <p>{{ t('members.code.read') }}</p>
    <p class="quiet">{{ t('members.code.once') }}</p>
    <button type="button" class="button primary wide" data-testid="code-done" @click="given = undefined">
      {{ t('members.code.done') }}
    </button>
  </Sheet>
</template>

<style scoped>
/* Read out by phone: group by group, each sign by itself. */
.code {
  display: grid;
  grid-template-columns: repeat(2, 1fr);
  gap: 8px;
}
.code span {
  padding: 10px 0 10px 0.2em;
  border-radius: var(--r-m);
  background: var(--sunken);
  font-family: ui-monospace, 'DejaVu Sans Mono', monospace;
  font-size: 1.75rem;
  font-weight: 600;
  letter-spacing: 0.2em;
  text-align: center;
}
</style>
