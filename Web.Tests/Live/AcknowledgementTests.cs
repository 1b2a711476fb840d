using Grains.Gatherings;
using Microsoft.Extensions.DependencyInjection;
using Platform.Storage;
using Platform.Storage.Journal;
using Web.Tests.Support;

namespace Web.Tests.Live;

[Trait("Database", "Both")]
public sealed class AcknowledgementTests : IAsyncLifetime
{
    private readonly HubServer _hub = new() { Adjust = static it => it.AddSingleton<IJournal, HeldJournal>() };

    public Task InitializeAsync() => _hub.InitializeAsync();

    public Task DisposeAsync() => _hub.DisposeAsync();

    [Fact]
    public async Task A_message_reaches_the_others_and_is_acknowledged_once_it_is_stored()
    {
        var (gathering, journal) = (await _hub.OpenAsync(), (HeldJournal)_hub.Services.GetRequiredService<IJournal>());
        await using var speaker = await RoomClient.EnterAsync(_hub, Tenant.Member, gathering);
        await using var listener = await RoomClient.EnterAsync(_hub, Tenant.Officer, gathering);

        var posting = speaker.PostAsync("c-1", "同志们好");
        await journal.Reached.Task.WaitAsync(Timing.Hang);

        var shown = await listener.Hub.Ask("Replay", gathering, 0, 10);
        Assert.DoesNotContain("同志们好", $"{shown.GetProperty("entries")}", StringComparison.Ordinal);
        Assert.Empty(await StoredAsync());
        Assert.False(posting.IsCompleted);

        journal.Released.SetResult();

        var seq = (await posting).GetProperty("seq").GetInt64();
        Assert.Equal([seq], await StoredAsync());
        var entry = await listener.EntryAsync(static it => it.GetProperty("k").GetString() == "message");
        Assert.Equal(
            (seq, "同志们好", "c-1"),
            (entry.GetProperty("s").GetInt64(), $"{entry.GetProperty("text")}", $"{entry.GetProperty("id")}")
        );

        Task<IReadOnlyList<long>> StoredAsync() =>
            _hub
                .Services.GetRequiredService<HubDatabase>()
                .Query<long>($"select seq from message where gathering = {gathering} and body like '%同志们好%'");
    }

    /// <summary>Holds a message back just before its commit.</summary>
    private sealed class HeldJournal(JournalWriter inner) : IJournal
    {
        public TaskCompletionSource Reached { get; } = new(TaskCreationOptions.RunContinuationsAsynchronously);
        public TaskCompletionSource Released { get; } = new(TaskCreationOptions.RunContinuationsAsynchronously);
        public bool IsUp => inner.IsUp;

        public async Task<Commit> AppendAsync(WriteBatch batch, CancellationToken cancellation = default)
        {
            if (batch is GatheringWrites writes && writes.Entries.Any(static it => it.Kind == EntryKind.Message))
            {
                Reached.TrySetResult();
                await Released.Task;
            }

            return await inner.AppendAsync(batch, cancellation);
        }
    }
}
