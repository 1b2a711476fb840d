<script setup lang="ts">
import { computed, nextTick, ref, shallowRef, watch } from 'vue'
import { idInMemory } from '@/shared/api/commands/secret'
import type { CheckedPerson, DeskStep, DisclosureView } from '@/shared/api/schema'
import Loading from '@/shared/components/Loading.vue'
import RefusalNote from '@/shared/components/RefusalNote.vue'
import Sheet from '@/shared/components/Sheet.vue'
import StateBlock from '@/shared/components/StateBlock.vue'
import { useFormat } from '@/shared/format/useFormat'
import { useCommands } from '@/shared/forms/useCommand'
import { useReader } from '@/shared/reading/useReader'
import Register from './Register.vue'
import Step from './Step.vue'
import type { Ask } from './useKey'

/** One report. The original is for reading here: only the fact sheet reaches paper. */
type Act = NonNullable<DeskStep['act']>
const STEPS: Partial<Record<DisclosureView['state'], Act[]>> = {
  filed: ['accept', 'decline', 'passOn'],
  accepted: ['end', 'passOn'],
  ended: ['answer'],
}
const props = defineProps<{ id: string; ask: Ask }>()
const emit = defineEmits<{ changed: [] }>()
const { t, date, term } = useFormat()
const { data, refusal, load } = useReader(() => props.ask<DisclosureView>('open', { id: props.id }), {
  key: () => props.id,
})
const steps = computed(() => [...(STEPS[data.value!.state] ?? []), 'write' as const])
const act = ref<Act>()
const picture = ref('')
const people = shallowRef<CheckedPerson[]>()
const printing = ref(false)
watch([data, refusal], () => emit('changed'))

const once = idInMemory()
async function send(step: DeskStep) {
  await once((requestId) => props.ask('step', { id: props.id, step: { ...step, requestId } }))
  act.value = undefined
  await load()
}
const { act: attempt, fault: failed } = useCommands()
const show = (about: string) =>
  attempt(async () => (picture.value = await props.ask<string>('picture', { id: props.id, about })))
const look = (about: string) =>
  attempt(async () => (people.value = await props.ask<CheckedPerson[]>('look', { id: props.id, about })))
const print = () =>
  attempt(async () => {
    await send({ act: 'print' })
    printing.value = true
    addEventListener('afterprint', () => (printing.value = false), { once: true })
    await nextTick()
    window.print()
  })
</script>

<template>
  <StateBlock v-if="refusal" class="card" :refusal="refusal" retry @retry="load" />
  <Loading v-else-if="!data" :rows="4" />
  <div v-else>
    <article class="card stack screen">
      <h2>{{ data.label }} · {{ t(`sealed.state.${data.state}`) }}</h2>
      <p v-if="data.state === 'filed'">
        {{ t('sealed.clocks', { pass: date(data.passOnBy), day: date(data.decideBy) }) }}
      </p>
      <p v-else-if="data.state === 'ended'">{{ t('sealed.answerBy', { day: date(data.answerBy!) }) }}</p>
      <p v-if="data.destroyOn" class="small quiet">
        {{ t('sealed.destroyOn', { day: date(data.destroyOn) }) }}
      </p>
      <div class="row">
        <button
          v-for="(it, at) in steps"
          :key="it"
          type="button"
          class="button slim"
          :class="{ primary: !at && it !== 'write' }"
          :data-testid="`sealed-${it}`"
          @click="act = it"
        >
          {{ t(`sealed.act.${it}`) }}
        </button>
      </div>
      <RefusalNote :refusal="failed" />
      <div class="stack original" data-testid="sealed-original" @copy.prevent @contextmenu.prevent>
        <dl>
          <dt>{{ t('sealed.unit') }}</dt>
          <dd>{{ data.unit }}</dd>
          <dt v-if="data.names.length">{{ t('sealed.names') }}</dt>
          <dd v-if="data.names.length" class="row">
            <button
              v-for="(it, at) in data.names"
              :key="at"
              type="button"
              class="button slim soft"
              data-testid="sealed-look"
              @click="look(it)"
            >
              {{ it }}
            </button>
          </dd>
          <dt>{{ t('sealed.reporter') }}</dt>
          <dd class="row">
            <button v-if="data.reporter" type="button" class="button slim soft" @click="look(data.reporter)">
              {{ data.reporter }}
            </button>
            <span v-else>{{ t('sealed.anonymous') }}</span>
            {{ data.contact }}
          </dd>
        </dl>
        <ol class="list">
          <li v-for="(it, at) in data.texts" :key="at">
            <p class="row small">
              <b>{{ it.act ? t(`sealed.did.${it.act}`, { about: it.body }) : t('sealed.reporter') }}</b>
              <span class="quiet">{{ date(it.day) }}</span>
            </p>
            <p class="said">{{ it.text }}</p>
          </li>
        </ol>
        <div v-if="data.pictures.length" class="row">
          <button
            v-for="(it, at) in data.pictures"
            :key="it"
            type="button"
            class="button slim soft"
            data-testid="sealed-picture"
            @click="show(it)"
          >
            {{ t('sealed.picture', { n: at + 1 }) }}
          </button>
        </div>
        <img
          v-if="picture"
          :src="`data:image/jpeg;base64,${picture}`"
          :alt="t('sealed.evidence')"
          draggable="false"
        />
      </div>
      <h3>{{ t('sealed.sheet') }}</h3>
      <p class="said" :class="{ quiet: !data.sheet }">{{ data.sheet || t('sealed.sheetLine') }}</p>
      <div class="row">
        <button type="button" class="button slim" data-testid="sealed-sheet" @click="act = 'sheet'">
          {{ t('sealed.act.sheet') }}
        </button>
        <button v-if="data.sheet" type="button" class="button slim" @click="print">
          {{ t('sealed.print') }}
        </button>
      </div>
      <details class="fold">
        <summary>{{ t('sealed.register') }}</summary>
        <Register :lines="data.register" />
      </details>
      <Step v-if="act" :act="act" :sheet="data.sheet" :send="send" @close="act = undefined" />
      <Sheet v-if="people" :title="t('sealed.people')" @close="people = undefined">
        <p class="small quiet">{{ t(people.length ? 'sealed.peopleLine' : 'sealed.nobody') }}</p>
        <ul class="list">
          <li v-for="(it, at) in people" :key="at" data-testid="sealed-person">
            <b>{{ it.name }}</b>
            <p>
              {{
                [it.branch, term('category', it.category), it.joined && date(it.joined), it.phone]
                  .filter(Boolean)
                  .join(' · ')
              }}
            </p>
          </li>
        </ul>
        <button type="button" class="button" @click="people = undefined">{{ t('act.close') }}</button>
      </Sheet>
    </article>
    <section class="stack paper">
      <template v-if="printing">
        <h2>{{ t('sealed.sheet') }} {{ data.label }}</h2>
        <p class="said">{{ data.sheet }}</p>
      </template>
      <p v-else>{{ t('sealed.noPrint') }}</p>
    </section>
  </div>
</template>

<style scoped>
.original {
  padding-block: 12px;
  border-block: 1px solid var(--line);
  user-select: none;
  -webkit-user-select: none;
}
dl {
  display: grid;
  grid-template-columns: auto minmax(0, 1fr);
  align-items: center;
  gap: 8px 16px;
}
dt {
  color: var(--ink-2);
}
img {
  max-width: 100%;
  pointer-events: none;
}
.said {
  white-space: pre-wrap;
}
.paper {
  display: none;
}
@media print {
  .screen {
    display: none;
  }
  .paper {
    display: grid;
  }
}
</style>
