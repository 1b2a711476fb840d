<script setup lang="ts">
import { computed } from 'vue'
import Avatar from '@/shared/components/Avatar.vue'
import { useFormat } from '@/shared/format/useFormat'
import PageRows from '@/shared/pages/PageRows.vue'
import { useConsultations } from '@/shared/stores/consultations'
import { useSession } from '@/shared/stores/session'

const { t, term } = useFormat()
const session = useSession()
const questions = useConsultations()
/** The branch, and after it the member's 党小组 if there is one. */
const home = computed(() =>
  session.me?.nodePath
    .filter((it) => it.id === session.me?.branch || it.kind === 'group')
    .map((it) => it.name)
    .join(' · '),
)
</script>

<template>
  <div v-if="session.me" class="page narrow stack">
    <header>
      <Avatar :id="session.me.member" :name="session.me.name" you />
      <div>
        <h1>{{ session.me.name }}</h1>
        <p class="small quiet">{{ term('category', session.me.category) }} · {{ home }}</p>
      </div>
    </header>
    <PageRows v-slot="{ to }">
      <span v-if="to === '/me/requests' && questions.unread" class="tag ink">{{
        t('nav.replied', { n: questions.unread })
      }}</span>
    </PageRows>
  </div>
</template>

<style scoped>
header {
  --face: 3rem;
  display: flex;
  align-items: center;
  gap: 12px;
}
h1 {
  font-size: 1.375rem;
}
</style>
