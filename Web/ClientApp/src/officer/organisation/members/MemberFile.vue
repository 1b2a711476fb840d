<script setup lang="ts">
import { onMounted, ref, shallowRef } from 'vue'
import { refusalOf } from '@/shared/api/refusal'
import { giveCode, readFile, type DevelopmentFile, type MemberLine } from '@/member/organisation/rights/api'
import type { Refusal } from '@/shared/api/wire'
import FormSheet from '@/shared/components/FormSheet.vue'
import RefusalNote from '@/shared/components/RefusalNote.vue'
import Sheet from '@/shared/components/Sheet.vue'
import FileSteps from '@/member/registry/development/FileSteps.vue'
import { spaced } from '@/shared/format/number'
import { useFormat } from '@/shared/format/useFormat'
import MemberAccount from './MemberAccount.vue'

/** One member's file: who it is, the way to membership, and a new sign-in code for a forgotten password, shown once. */
const props = defineProps<{ person: MemberLine }>()
const emit = defineEmits<{ close: [] }>()
const { t, term } = useFormat()
const file = shallowRef<DevelopmentFile>()
const refusal = ref<Refusal>()
const asking = ref(false)
const given = shallowRef<{ code: string; number?: string }>()

const give = async () => {
  given.value = await giveCode(props.person.member)
  asking.value = false
}
onMounted(async () => {
  try {
    file.value = await readFile(props.person.member)
  } catch (error) {
    refusal.value = refusalOf(error)
  }
})
</script>

<template>
  <section class="card main stack" data-testid="file">
    <button type="button" class="link back" @click="emit('close')">{{ t('nav.back') }}</button>
    <h2>{{ person.name }}</h2>
    <p class="row">
      <span v-if="person.category" class="tag ink">{{ term('category', person.category) }}</span>
      <span v-if="person.relation" class="tag">{{ term('relation', person.relation) }}</span>
      <span class="small quiet">{{ person.nodeName }}</span>
    </p>
    <FileSteps v-if="file && (file.steps.length || file.fullSince)" :file="file" />
    <RefusalNote :refusal="refusal" />
    <MemberAccount :key="person.member" :person="person" />
    <button type="button" class="button" data-testid="code-ask" @click="asking = true">
      {{ t('members.code.new') }}
    </button>
    <p class="small quiet">{{ t('members.code.when') }}</p>
  </section>
  <FormSheet
    v-if="asking"
    :title="t('members.code.ask', { name: person.name })"
    :confirm="t('members.code.give')"
    testid="code-confirm"
    :run="give"
    @close="asking = false"
  >
    <p>{{ t('members.code.check') }}</p>
    <p class="quiet">{{ t('members.code.effect') }}</p>
  </FormSheet>
  <Sheet v-else-if="given" :title="t('members.code.of', { name: person.name })" @close="given = undefined">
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
.back {
  justify-self: start;
}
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
