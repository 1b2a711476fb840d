using System.Threading.Channels;
using Microsoft.Extensions.Logging.Abstractions;
using Silo.Hosting;

namespace Web.Tests.Hosting;

public sealed class ClockTimerTests
{
    [Fact]
    public async Task It_pokes_at_every_tick_never_twice_at_once_and_survives_failures()
    {
        var time = new FakeClock();
        var woken = Channel.CreateUnbounded<TaskCompletionSource>();
        using var poker = new ClockTimer(
            () =>
            {
                var turn = new TaskCompletionSource();
                woken.Writer.TryWrite(turn);
                return turn.Task;
            },
            time,
            NullLogger<ClockTimer>.Instance
        );
        await poker.StartAsync(CancellationToken.None);
        await time.Armed(1);

        time.Advance(ClockTimer.Period);
        var first = await woken.Reader.ReadAsync();
        time.Advance(ClockTimer.Period);
        Assert.False(woken.Reader.TryRead(out _));
        first.SetException(new TimeoutException());
        var second = await woken.Reader.ReadAsync();
        second.SetResult();
        time.Advance(ClockTimer.Period);
        Assert.NotNull(await woken.Reader.ReadAsync());

        await poker.StopAsync(CancellationToken.None);
        Assert.True(poker.ExecuteTask!.IsCompletedSuccessfully);
    }
}
