<script setup lang="ts">
import { shallowRef } from 'vue'
import { judge, readMatters, type ChatWorkItem } from '@/member/gatherings/chat/api'
import { mediaPath } from '@/shared/api/media'
import ConfirmSheet from '@/shared/components/ConfirmSheet.vue'
import Loading from '@/shared/components/Loading.vue'
import RefusalNote from '@/shared/components/RefusalNote.vue'
import StateBlock from '@/shared/components/StateBlock.vue'
import { useFormat } from '@/shared/format/useFormat'
import { useCommand } from '@/shared/forms/useCommand'
import PageTitle from '@/shared/pages/PageTitle.vue'
import { useReader } from '@/shared/reading/useReader'
import { useSession } from '@/shared/stores/session'

/** Messages of chats below that this officer decides about, and not a word around them. */
const { t, dayClock } = useFormat()
const { isAlone } = useSession()
const { data: matters, refusal, load } = useReader(async () => (await readMatters()).matters)
const hiding = shallowRef<ChatWorkItem>()
async function decide(it: ChatWorkItem, stands: boolean, reason?: string) {
  await judge(it.chat, it.seq, stands, reason)
  await load()
}
const { refusal: fault, submit: stand } = useCommand((it: ChatWorkItem) => decide(it, true))
const mediaOf = (it: ChatWorkItem) => it.pic?.media ?? it.clip?.media ?? it.file?.media
</script>

<template>
  <div class="page narrow stack">
    <PageTitle />
    <p class="quiet">{{ t(isAlone ? 'chat.alone.note' : 'chat.note') }}</p>
    <StateBlock v-if="refusal && !matters" :refusal="refusal" retry @retry="load" />
    <RefusalNote v-else :refusal="fault ?? refusal" />
    <Loading v-if="!matters && !refusal" :rows="4" />
    <StateBlock v-if="matters && !matters.length" :text="t('chat.nothing')" />
    <article v-for="it in matters" :key="`${it.chat}/${it.seq}`" class="card stack" data-testid="chat-matter">
      <p class="small quiet">{{ t('chat.where', { node: it.nodeName, t: dayClock(it.at) }) }}</p>
      <p v-if="it.isRemoved" class="small" data-testid="chat-removed">{{ t('chat.removed') }}</p>
      <p>
        <b>{{ it.name }}</b> {{ it.text }}
        <a v-if="mediaOf(it)" class="link" :href="mediaPath(mediaOf(it)!)" target="_blank" rel="noopener">{{
          it.file?.name ?? t(it.clip ? `room.${it.clip.kind}` : 'room.picture')
        }}</a>
      </p>
      <p class="small">
        {{ it.appeal ? t('chat.appeal', { why: it.appeal }) : t('chat.why', { why: it.reasons.join('；') }) }}
      </p>
      <div class="row">
        <button type="button" class="button" data-testid="chat-stands" @click="stand(it)">
          {{ t(it.appeal ? 'chat.restore' : 'chat.stands') }}
        </button>
        <button type="button" class="button" data-testid="chat-hide" @click="hiding = it">
          {{ t(it.appeal ? 'chat.keep' : it.isRemoved ? 'chat.uphold' : 'room.hide') }}
        </button>
      </div>
    </article>
    <ConfirmSheet
      v-if="hiding"
      :title="t(hiding.appeal ? 'chat.keep' : 'room.hide')"
      :ask="t(hiding.appeal ? 'chat.keepReason' : 'room.hideReason')"
      :text="isAlone && hiding.appeal ? t('chat.alone.keep') : undefined"
      limit="JudgeMessage.reason"
      :confirm="t(hiding.appeal ? 'chat.keep' : 'room.hide')"
      :run="(reason) => decide(hiding!, false, reason)"
      @close="hiding = undefined"
    />
  </div>
</template>
