<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import { post } from '@/shared/api/http'
import Bar from '@/shared/components/Bar.vue'
import ConfirmSheet from '@/shared/components/ConfirmSheet.vue'
import Loading from '@/shared/components/Loading.vue'
import RefusalNote from '@/shared/components/RefusalNote.vue'
import StateBlock from '@/shared/components/StateBlock.vue'
import { useFormat } from '@/shared/format/useFormat'
import Field from '@/shared/forms/Field.vue'
import { useCommand } from '@/shared/forms/useCommand'
import { talkPath } from '@/shared/live/ids'
import PageTitle from '@/shared/pages/PageTitle.vue'
import { useGet } from '@/shared/reading/useGet'

/** How long the reader read and listened: for their eyes alone, and theirs to clear. */
const GOALS = [0, 15, 30, 60]
const { t, day } = useFormat()
const goal = ref(0)
const reminds = ref(false)
const time = ref('12:30')
const asks = ref(false)
const minutes = (seconds: number) => Math.floor(seconds / 60)
const week = computed(() => minutes(view.value?.week ?? 0))
const titled = computed(() => view.value?.lines.some((it) => it.item))

const { data: view, refusal, load } = useGet('/api/me/reading')
watch(view, (read) => {
  if (!read) return
  goal.value = read.goal
  reminds.value = read.reminder != null
  if (read.reminder != null) time.value = new Date(read.reminder * 60_000).toISOString().slice(11, 16)
})
const aim = useCommand(() => post('/api/me/reading/goal', { minutes: goal.value }))
const wanted = () =>
  reminds.value && time.value ? Date.parse(`1970-01-01T${time.value}Z`) / 60_000 : undefined
const remind = useCommand(async () => {
  // The time may change again while it is being saved.
  let minute
  do {
    minute = wanted()
    await post('/api/me/reading/reminder', { minute })
  } while (minute !== wanted())
})
async function clear() {
  await post('/api/me/reading/clear', {})
  await load()
}
</script>

<template>
  <div class="page with-side">
    <div class="stack">
      <PageTitle />
      <StateBlock v-if="refusal && !view" :refusal="refusal" retry @retry="load" />
      <Loading v-else-if="!view" :rows="5" />
      <section v-else class="card stack" data-testid="reading-week">
        <p class="quiet">{{ t('reading.week') }}</p>
        <p class="big figure">{{ t('common.minutes', { n: week }) }}</p>
        <Bar v-if="goal" :share="week / goal" />
        <fieldset class="field">
          <legend class="legend">{{ t('reading.goal') }}</legend>
          <div class="choices">
            <label v-for="it in GOALS" :key="it" class="choice">
              <input v-model="goal" type="radio" name="goal" :value="it" @change="aim.submit" />
              <span>{{ it ? t('common.minutes', { n: it }) : t('reading.none') }}</span>
            </label>
          </div>
        </fieldset>
        <label class="remind"
          ><input v-model="reminds" type="checkbox" data-testid="reading-remind" @change="remind.submit" />
          {{ t('reading.remind') }}</label
        >
        <template v-if="reminds">
          <Field v-model="time" :label="t('reading.remindAt')" type="time" @change="remind.submit" />
          <p class="small quiet">{{ t('reading.remindLine') }}</p>
        </template>
        <RefusalNote :refusal="aim.refusal.value ?? remind.refusal.value" />
        <p class="small quiet">{{ t('reading.private') }}</p>
      </section>
    </div>
    <div v-if="view">
      <section class="card stack">
        <h2>{{ t('reading.lines') }}</h2>
        <p v-if="!view.lines.length" class="quiet">{{ t('reading.empty') }}</p>
        <ul class="list">
          <li v-for="(it, at) in view.lines" :key="at" class="row" data-testid="reading-line">
            <span class="what">
              <RouterLink v-if="it.item && it.title" class="link" :to="talkPath(it.item)">{{
                it.title
              }}</RouterLink>
              <template v-else>{{ t('reading.cleared') }}</template>
              <span class="small quiet">{{ day(Date.parse(it.day)) }}</span>
            </span>
            <span class="figure">{{ t('common.minutes', { n: minutes(it.read + it.heard) }) }}</span>
          </li>
        </ul>
        <button
          v-if="titled"
          type="button"
          class="button slim"
          data-testid="reading-clear"
          @click="asks = true"
        >
          {{ t('reading.clear') }}
        </button>
      </section>
    </div>
    <ConfirmSheet
      v-if="asks"
      :title="t('reading.clear')"
      :text="t('reading.clearLine')"
      :confirm="t('reading.clear')"
      :run="clear"
      @close="asks = false"
    />
  </div>
</template>

<style scoped>
.big {
  font-size: 3rem;
  line-height: 1.15;
}
.row {
  display: flex;
  justify-content: space-between;
  gap: 12px;
}
.remind {
  display: flex;
  align-items: center;
  gap: 8px;
  min-height: 2.75rem;
}
.what {
  display: grid;
}
</style>
