<script setup lang="ts">
import { computed, nextTick, ref, shallowRef, watch } from 'vue'
import { post } from '@/shared/api/http'
import type { Invitee, InviteesView } from '@/shared/api/schema'
import RefusalNote from '@/shared/components/RefusalNote.vue'
import { useFormat } from '@/shared/format/useFormat'
import { useCommand } from '@/shared/forms/useCommand'
import { inNameOrder, nameOf } from '@/shared/pages/people'
import SlipSheet from './SlipSheet.vue'

/** Chooses who gets a slip, and prints them. Who has a valid one is not chosen at first, since a new slip voids it. */
const props = defineProps<{ node: string; invitees: InviteesView; origin: string }>()
const emit = defineEmits<{ changed: [] }>()
const { t, dayOnly } = useFormat()
const chosen = ref<string[]>([])
const made = shallowRef<{ slips: (Invitee & { code: string })[]; until: number }>()
const isOfMany = computed(() => new Set(props.invitees.people.map((it) => it.branch)).size > 1)
const all = computed({
  get: () => chosen.value.length === props.invitees.people.length,
  set: (on) => (chosen.value = on ? props.invitees.people.map((it) => it.member) : []),
})
const isNoneChosen = ref(false)
const lineOf = (it: Invitee) =>
  [isOfMany.value && it.branch, it.slipUntil && t('invite.slips.has', { day: dayOnly(it.slipUntil) })]
    .filter(Boolean)
    .join(' · ')
const print = () => window.print()
watch(
  () => props.invitees.people,
  (people) => (chosen.value = people.filter((it) => !it.slipUntil).map((it) => it.member)),
  { immediate: true },
)
const { busy, refusal, submit } = useCommand(async () => {
  isNoneChosen.value = !chosen.value.length
  if (isNoneChosen.value) return
  const people = props.invitees.people.filter((it) => chosen.value.includes(it.member))
  const { slips, until } = await post(
    '/api/nodes/{id}/slips',
    { members: chosen.value },
    { id: props.node },
  ).finally(() => emit('changed'))
  const codes = new Map(slips.map((it) => [it.member, it.code]))
  made.value = { slips: people.map((it) => ({ ...it, code: codes.get(it.member)! })), until }
  await nextTick()
  print()
})
</script>

<template>
  <section class="card stack" data-testid="slips">
    <h2>{{ t('invite.slips.title') }}</h2>
    <template v-if="made">
      <p class="quiet">{{ t('invite.slips.once') }}</p>
      <div class="row">
        <button type="button" class="button" @click="print">{{ t('invite.slips.again') }}</button>
        <button type="button" class="button soft" data-testid="slips-done" @click="made = undefined">
          {{ t('invite.slips.done') }}
        </button>
      </div>
      <SlipSheet v-bind="made" :origin="origin" />
    </template>
    <template v-else-if="invitees.people.length">
      <p class="quiet">{{ t(invitees.below.length ? 'invite.slips.lineAbove' : 'invite.slips.line') }}</p>
      <button type="button" class="button" :aria-busy="busy" data-testid="slips-print" @click="submit">
        {{ chosen.length ? t('invite.slips.print', { n: chosen.length }) : t('invite.slips.open') }}
      </button>
      <p v-if="isNoneChosen && !chosen.length" class="fault small" role="alert">
        {{ t('invite.slips.choose') }}
      </p>
      <RefusalNote :refusal="refusal" />
      <label class="all"
        ><input v-model="all" type="checkbox" />{{
          t('invite.slips.all', { n: invitees.people.length })
        }}</label
      >
      <div class="people">
        <label v-for="it in inNameOrder(invitees.people)" :key="it.member" data-testid="invitee">
          <input v-model="chosen" type="checkbox" :value="it.member" />
          <span>{{ nameOf(it) }}<span class="tiny quiet">{{ lineOf(it) }}</span></span>
        </label>
      </div>
      <p v-if="invitees.more" class="small quiet">{{ t('invite.slips.more') }}</p>
    </template>
    <p v-else-if="!invitees.fromAbove.length" class="quiet">{{ t('invite.slips.nobody') }}</p>
    <p v-if="invitees.fromAbove.length" class="small" data-testid="slips-above">
      {{ t('invite.slips.fromAbove', { names: invitees.fromAbove.map(nameOf).join(t('invite.and')) }) }}
    </p>
  </section>
</template>

<style scoped>
.people {
  display: grid;
  grid-template-columns: repeat(auto-fill, minmax(9rem, 1fr));
  gap: 0 12px;
}
label {
  display: flex;
  align-items: center;
  gap: 8px;
  min-height: 2.75rem;
}
.all {
  border-bottom: 1px solid var(--line);
  font-weight: 600;
}
input {
  flex: none;
  width: 20px;
  height: 20px;
  margin: 0;
}
.tiny {
  display: block;
}
</style>
