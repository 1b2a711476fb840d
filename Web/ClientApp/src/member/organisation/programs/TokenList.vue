<script setup lang="ts">
import { shallowRef } from 'vue'
import type { ApiToken, BotChat } from '@/shared/api/schema'
import ConfirmSheet from '@/shared/components/ConfirmSheet.vue'
import { useFormat } from '@/shared/format/useFormat'

/** Tokens or bots, each with a way to revoke it. Operators get them without names. */
const props = defineProps<{
  tokens: ApiToken[]
  chats?: BotChat[]
  revoke: (id: string) => Promise<unknown>
}>()
const { t, date, dayClock } = useFormat()
const chosen = shallowRef<ApiToken>()
const nameOf = (it: ApiToken) => it.name || t(it.node ? 'programs.bot.title' : 'programs.token.title')
const chatOf = (it: ApiToken) => props.chats?.find((chat) => chat.node === it.node)?.name
</script>

<template>
  <ul class="list">
    <li v-for="it in tokens" :key="it.id" class="spread" data-testid="token">
      <div>
        <p>{{ nameOf(it) }} <code class="small quiet">{{ it.id.slice(-6) }}</code></p>
        <p class="small quiet">
          {{ chatOf(it) ?? it.scopes.map((scope) => t(`programs.scope.${scope}`)).join(' · ') }} ·
          {{ t('programs.until', { day: date(it.until) }) }}
        </p>
        <p class="small quiet">
          {{ it.usedAt ? t('programs.used', { at: dayClock(it.usedAt) }) : t('programs.unused') }}
        </p>
      </div>
      <button type="button" class="button slim" data-testid="token-revoke" @click="chosen = it">
        {{ t('programs.revoke') }}
      </button>
    </li>
  </ul>
  <ConfirmSheet
    v-if="chosen"
    :title="`${t('programs.revoke')} ${nameOf(chosen)}`"
    :text="t('programs.revoked')"
    :confirm="t('programs.revoke')"
    :run="() => revoke(chosen!.id)"
    @close="chosen = undefined"
  />
</template>

<style scoped>
.button {
  flex: none;
}
</style>
