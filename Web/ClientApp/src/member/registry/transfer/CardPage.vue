<script setup lang="ts">
import { ref } from 'vue'
import { useCommand } from '@/shared/forms/useCommand'
import { useReader } from '@/shared/reading/useReader'
import { endCard, giveCard, readCard } from './api'
import AppealLink from '@/shared/pages/AppealLink.vue'
import ConfirmSheet from '@/shared/components/ConfirmSheet.vue'
import Loading from '@/shared/components/Loading.vue'
import RefusalNote from '@/shared/components/RefusalNote.vue'
import StateBlock from '@/shared/components/StateBlock.vue'
import { useFormat } from '@/shared/format/useFormat'
import { useNotice } from '@/shared/live/useNotice'
import { nameOf } from '@/shared/pages/people'
import CardDues from './CardDues.vue'

/** One card: what the host's records say, month by month. Nobody stamps anything. */
const props = defineProps<{ id: string }>()
const { t, date } = useFormat()
const { data: page, refusal, load } = useReader(() => readCard(props.id), { key: () => props.id })
const ending = ref(false)
const { refusal: acting, submit: give } = useCommand(async () => (page.value = await giveCard(props.id)))
const end = async (why: string) => (page.value = await endCard(props.id, why))
useNotice(['card', 'transfer'], load)
</script>

<template>
  <div class="page narrow stack">
    <template v-if="!page">
      <StateBlock v-if="refusal" :refusal="refusal" retry @retry="load" />
      <Loading v-else :rows="4" />
    </template>
    <template v-else>
      <header>
        <RouterLink class="link" :to="page.card.as === 'member' ? '/transfer' : '/org/cards'">{{
          t(page.card.as === 'member' ? 'transfer.title' : 'transfer.cardsDesk')
        }}</RouterLink>
        <h1>{{ nameOf({ member: page.card.member, name: page.card.memberName }) }}</h1>
        <p>{{ page.card.homeName }} → {{ page.card.hostName }}</p>
        <p class="row">
          <span
            class="tag"
            :class="{ pine: page.card.state === 'running', ink: page.card.state === 'requested' }"
            data-testid="card-state"
            :data-state="page.card.state"
            >{{ t(`transfer.card.${page.card.state}`) }}</span
          >
          <span class="small quiet">{{ t('transfer.cardUntil', { t: date(page.card.until - 1) }) }}</span>
        </p>
        <p v-if="page.card.why" class="small">{{ page.card.why }}</p>
        <AppealLink v-if="page.card.state === 'refused' && page.card.as === 'member'" />
      </header>
      <RefusalNote :refusal="acting" />
      <div v-if="page.card.state === 'requested' || page.card.state === 'running'" class="row">
        <button
          v-if="page.card.as === 'home' && page.card.state === 'requested'"
          type="button"
          class="button primary"
          data-testid="card-give"
          @click="give"
        >
          {{ t('transfer.cardGive') }}
        </button>
        <button
          v-if="page.card.as !== 'host'"
          type="button"
          class="button"
          data-testid="card-end"
          @click="ending = true"
        >
          {{
            t(
              page.card.state === 'requested' && page.card.as === 'home'
                ? 'transfer.cardRefuse'
                : 'transfer.cardEnd',
            )
          }}
        </button>
      </div>
      <section class="card stack">
        <h2>{{ t('transfer.endorsed') }}</h2>
        <p class="small quiet">{{ t('transfer.endorsedLead') }}</p>
        <p v-if="!page.months.length" class="quiet">{{ t('transfer.noMonths') }}</p>
        <table v-else>
          <thead>
            <tr>
              <th scope="col">{{ t('transfer.month') }}</th>
              <th scope="col">{{ t('transfer.attended') }}</th>
              <th scope="col">{{ t('transfer.dues') }}</th>
            </tr>
          </thead>
          <tbody>
            <tr v-for="m in page.months" :key="m.month">
              <th scope="row">{{ m.month }}</th>
              <td class="figure">{{ m.attended }} / {{ m.held }}</td>
              <td>
                <span v-if="m.paid">{{ t('transfer.duesPaid') }}</span>
                <span v-else class="quiet">—</span>
                <CardDues v-if="page.card.as === 'host'" :id="id" :month="m" @changed="load" />
              </td>
            </tr>
          </tbody>
        </table>
      </section>
    </template>
    <ConfirmSheet
      v-if="ending && page"
      :title="t('transfer.cardEnd')"
      :ask="page.card.as === 'home' ? t('transfer.reasonAsk') : undefined"
      limit="EndCard.why"
      :confirm="t('act.confirm')"
      :run="end"
      @close="ending = false"
    />
  </div>
</template>

<style scoped src="@/shared/pages/table.css"></style>
