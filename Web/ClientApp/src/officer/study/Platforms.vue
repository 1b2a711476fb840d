<script setup lang="ts">
import { computed, shallowRef } from 'vue'
import { post } from '@/shared/api/http'
import type { PlatformPost } from '@/shared/api/schema'
import ConfirmSheet from '@/shared/components/ConfirmSheet.vue'
import RefusalNote from '@/shared/components/RefusalNote.vue'
import { useFormat } from '@/shared/format/useFormat'
import { useNotice } from '@/shared/live/useNotice'
import { useGet } from '@/shared/reading/useGet'

/** An item's copies on other platforms, and what is left to do by hand. */
const props = defineProps<{ id: string }>()
const PLATFORMS = ['weChat', 'weibo', 'video'] as const
const TONES: Record<string, string> = { published: 'pine', refused: 'ochre', removeByHand: 'ochre' }
const ROUTES = {
  post: '/api/study/items/{id}/platforms',
  removed: '/api/study/items/{id}/platforms/removed',
} as const
const { t } = useFormat()
const { data: view, refusal, load } = useGet(ROUTES.post, () => ({ id: props.id }))
const asking = shallowRef<{ platform: PlatformPost['platform']; act: keyof typeof ROUTES }>()
useNotice(['study'], load, () => props.id)

const rows = computed(() =>
  PLATFORMS.map((platform) => {
    const copy = view.value?.posts.find((it) => it.platform === platform)
    const absent = !copy || copy.state === 'refused' || copy.state === 'removed'
    const act =
      copy?.state === 'removeByHand' ? 'removed' : absent && view.value?.mayPost ? 'post' : undefined
    return { platform, copy, act, url: absent ? undefined : copy.url } as const
  }).filter((it) => it.copy || it.act),
)
/** Only the simulator, on this machine, has addresses without https. */
const hrefOf = (url: string) => (url.startsWith('https:') ? `/leave?to=${encodeURIComponent(url)}` : url)

async function send() {
  const { act, platform } = asking.value!
  await post(ROUTES[act], { platform }, { id: props.id })
  await load()
}
</script>

<template>
  <RefusalNote :refusal="refusal" />
  <section v-if="rows.length" class="card" data-testid="work-platforms">
    <h2>{{ t('study.platforms.title') }}</h2>
    <ul class="list">
      <li v-for="{ platform, copy, act, url } in rows" :key="platform" class="spread">
        <div>
          <p class="row">
            <a v-if="url" class="link" :href="hrefOf(url)" target="_blank" rel="noopener noreferrer">{{
              t(`study.platforms.names.${platform}`)
            }}</a>
            <span v-else>{{ t(`study.platforms.names.${platform}`) }}</span>
            <span v-if="copy" class="tag" :class="TONES[copy.state]">{{
              t(`study.platforms.states.${copy.state}`)
            }}</span>
          </p>
          <p v-if="copy?.note" class="small quiet">{{ copy.note }}</p>
        </div>
        <button
          v-if="act"
          type="button"
          class="button soft slim"
          :data-testid="`${act}-${platform}`"
          @click="asking = { platform, act }"
        >
          {{ t(`study.platforms.${act}`) }}
        </button>
      </li>
    </ul>
    <ConfirmSheet
      v-if="asking"
      :title="t(`study.platforms.names.${asking.platform}`)"
      :text="t(`study.platforms.${asking.act}Line`)"
      :confirm="t(`study.platforms.${asking.act}`)"
      :run="send"
      @close="asking = undefined"
    />
  </section>
</template>
