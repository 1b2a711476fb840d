<script setup lang="ts">
import AdminPage from '@/admin/admin/AdminPage.vue'
import RecoveryCard from '@/admin/admin/backups/RecoveryCard.vue'
import Icon from '@/shared/components/Icon.vue'
import { useFormat } from '@/shared/format/useFormat'
import { useGet } from '@/shared/reading/useGet'

/** Green, or what to do. It is not read again by itself: that would keep an idle session alive. */
const { t, say, count } = useFormat()
const { data, refusal, load } = useGet('/api/admin/overview')
</script>

<template>
  <AdminPage :data="data" :refusal="refusal" @reload="load">
    <template v-if="data">
      <section v-if="data.troubles.length" class="card stack" data-testid="admin-troubles">
        <h2 class="late">{{ t('operators.troubles', { n: data.troubles.length }) }}</h2>
        <ul class="list">
          <li v-for="it in data.troubles" :key="it.key" class="spread">
            <span>{{ say(it) }}</span>
            <RouterLink v-if="it.page !== '/admin'" class="button slim" :to="it.page">
              {{ t('operators.fix') }}
            </RouterLink>
          </li>
        </ul>
      </section>
      <h2 v-else class="card row well" data-testid="admin-well">
        <Icon name="check" />{{ t('operators.well') }}
      </h2>
      <RecoveryCard :recovery="data.recovery" />
      <p v-if="!data.reachable" class="card spread">
        <span>{{ t('operators.unreachable') }}</span>
        <RouterLink class="button slim" to="/admin/channels">{{ t('operators.leave') }}</RouterLink>
      </p>
      <section class="card stack">
        <h2>{{ t('operators.nodes') }}</h2>
        <ul class="list">
          <li v-for="it in data.nodes" :key="it.node">
            <p>{{ it.node.slice(0, 10) }}</p>
            <p class="small quiet">
              {{
                t('operators.load', {
                  n: count(it.connections),
                  cpu: Math.round(it.processor),
                  mb: count(it.memoryMb),
                })
              }}
            </p>
            <p v-if="it.polling" class="small">{{ t('operators.polling', { n: count(it.polling) }) }}</p>
          </li>
          <li class="spread">
            <span>{{ t('operators.database') }}</span
            ><span>{{ data.database === 'sqlite' ? 'SQLite' : 'PostgreSQL' }}</span>
          </li>
        </ul>
      </section>
      <section class="card stack">
        <h2>{{ t('operators.staff') }}</h2>
        <ul class="list">
          <li v-for="it in data.operators" :key="it.id" class="spread staff">
            <span>{{ it.name }}</span>
            <span class="row">
              <span v-for="duty in it.duties" :key="duty" class="tag">{{ t(`operators.duty.${duty}`) }}</span>
            </span>
          </li>
        </ul>
        <p class="small quiet">{{ t(data.separate ? 'operators.separate' : 'operators.together') }}</p>
      </section>
    </template>
  </AdminPage>
</template>

<style scoped>
.well {
  background: var(--pine-soft);
  color: var(--pine);
}
.late {
  color: var(--ochre);
}
.button {
  flex: none;
}
.staff {
  flex-wrap: wrap;
}
li {
  overflow-wrap: anywhere;
}
</style>
