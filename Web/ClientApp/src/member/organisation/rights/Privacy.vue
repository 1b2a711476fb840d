<script setup lang="ts">
import { ref, useTemplateRef, watch } from 'vue'
import Unconfirmed from '@/member/organisation/sights/Unconfirmed.vue'
import Counter from '@/shared/forms/Counter.vue'
import { useForm } from '@/shared/forms/useForm'
import { useReader } from '@/shared/reading/useReader'
import { readPrivacy, savePrivacy, type Audience } from './api'
import { say } from '@/shared/components/faults'
import Loading from '@/shared/components/Loading.vue'
import RefusalNote from '@/shared/components/RefusalNote.vue'
import StateBlock from '@/shared/components/StateBlock.vue'
import { useFormat } from '@/shared/format/useFormat'
import PageTitle from '@/shared/pages/PageTitle.vue'
import { useSession } from '@/shared/stores/session'

/** Who may see that one belongs to the branch, and from whom it is hidden. */
const AUDIENCES: Audience[] = ['members', 'officers', 'nobody']
const MAX = 20
const { t } = useFormat()
const session = useSession()
const audience = ref<Audience>('members')
const conflicts = ref<string[]>([])
const typed = ref('')
const field = useTemplateRef<HTMLInputElement>('field')
const saved = ref(false)

const { data: ready, refusal: failed, load } = useReader(readPrivacy)
watch(
  ready,
  (it) => {
    audience.value = it!.audience
    conflicts.value = [...it!.conflicts]
  },
  { once: true },
)

function add() {
  const name = typed.value.trim()
  if (!name) return say(field.value!, t('fault.missing'))
  if (!conflicts.value.includes(name)) conflicts.value.push(name)
  typed.value = ''
  saved.value = false
}

function drop(name: string) {
  conflicts.value = conflicts.value.filter((it) => it !== name)
  saved.value = false
}

const {
  busy,
  refusal,
  submit: save,
  attach,
} = useForm(async () => {
  if (typed.value.trim()) add()
  await savePrivacy({ audience: audience.value, conflicts: conflicts.value })
  saved.value = true
})
</script>

<template>
  <div class="page narrow stack">
    <PageTitle />
    <Unconfirmed />
    <StateBlock v-if="failed && !ready" :refusal="failed" retry @retry="load" />
    <Loading v-else-if="!ready" />
    <form v-else :ref="attach" class="stack" @submit.prevent="save">
      <fieldset class="card stack">
        <legend class="legend">{{ t('rights.privacy.who') }}</legend>
        <label v-for="it in AUDIENCES" :key="it" class="option">
          <input
            v-model="audience"
            type="radio"
            name="audience"
            :value="it"
            :data-testid="`privacy-${it}`"
            @change="saved = false"
          />
          <span
            ><b>{{ t(`rights.privacy.audience.${it}`) }}</b
            ><span class="small quiet">{{ t(`rights.privacy.audienceLine.${it}`) }}</span></span
          >
        </label>
        <p class="small quiet">
          {{ t('rights.privacy.duty') }} {{ session.has('dues') ? t('rights.privacy.payer') : '' }}
        </p>
        <div>
          <RouterLink class="button slim" to="/me/sights">{{ t('rights.privacy.sights') }}</RouterLink>
        </div>
      </fieldset>
      <section class="card stack">
        <h2>{{ t('rights.privacy.conflicts') }}</h2>
        <p class="small quiet">{{ t('rights.privacy.conflictsLine') }}</p>
        <ul v-if="conflicts.length" class="list">
          <li v-for="name in conflicts" :key="name" class="spread" data-testid="privacy-conflict">
            <span>{{ name }}</span>
            <button
              type="button"
              class="button slim"
              :aria-label="t('rights.privacy.dropName', { name })"
              @click="drop(name)"
            >
              {{ t('rights.privacy.drop') }}
            </button>
          </li>
        </ul>
        <div v-if="conflicts.length < MAX" class="add">
          <input
            ref="field"
            v-model="typed"
            class="input"
            :placeholder="t('rights.privacy.name')"
            :aria-label="t('rights.privacy.name')"
            data-testid="privacy-name"
            @keydown.enter.prevent="add"
          />
          <button type="button" class="button" data-testid="privacy-add" @click="add">
            {{ t('rights.privacy.add') }}
          </button>
        </div>
        <Counter :text="typed" limit="SetPrivacy.conflicts" />
      </section>
      <RefusalNote :refusal="refusal" />
      <p v-if="saved" class="quiet" role="status" data-testid="privacy-saved">
        {{ t('rights.privacy.saved') }}
      </p>
      <button class="button primary" :disabled="busy" data-testid="privacy-save">
        {{ t('rights.privacy.save') }}
      </button>
    </form>
  </div>
</template>

<style scoped>
legend {
  float: left;
  width: 100%;
}
.option {
  display: flex;
  gap: 12px;
  align-items: flex-start;
  min-height: 44px;
  cursor: pointer;
}
.option input {
  width: 20px;
  height: 20px;
  margin: 4px 0 0;
  flex: none;
}
.option span span {
  display: block;
}
.add {
  display: grid;
  grid-template-columns: minmax(0, 1fr) auto;
  gap: 8px;
}
</style>
