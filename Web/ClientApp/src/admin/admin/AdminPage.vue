<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import { useRoute } from 'vue-router'
import type { Refusal } from '@/shared/api/wire'
import Loading from '@/shared/components/Loading.vue'
import RefusalNote from '@/shared/components/RefusalNote.vue'
import StateBlock from '@/shared/components/StateBlock.vue'
import { useFormat } from '@/shared/format/useFormat'

/** A page of 系统管理. What was read last stays, with its time, until something newer has come. */
const props = defineProps<{ lead?: string; data: unknown; refusal?: Refusal }>()
const emit = defineEmits<{ reload: [] }>()
const { t, say, second } = useFormat()
const route = useRoute()
const title = computed(() => route.meta.admin && say(route.meta.admin))
const readAt = ref(Date.now())
watch(
  () => props.data,
  () => (readAt.value = Date.now()),
)
</script>

<template>
  <div class="page stack">
    <header>
      <div class="spread">
        <h1>{{ title }}</h1>
        <p v-if="data" class="small quiet">
          {{ t('operators.asOf', { at: second(readAt) }) }}
          <button type="button" class="link" data-testid="admin-reload" @click="emit('reload')">
            {{ t('operators.reload') }}
          </button>
        </p>
      </div>
      <p v-if="lead" class="quiet">{{ lead }}</p>
    </header>
    <template v-if="data">
      <RefusalNote :refusal="refusal" />
      <slot />
    </template>
    <StateBlock v-else-if="refusal" class="card" :refusal="refusal" retry @retry="emit('reload')" />
    <Loading v-else :rows="5" />
  </div>
</template>

<style scoped>
.page {
  gap: 16px;
  max-width: 960px;
}
</style>
