using System.Threading.Channels;
using Grains.Members;
using Microsoft.Extensions.Logging.Abstractions;
using Platform.Core;
using Platform.Http;
using Platform.Organisation;
using Web.Live;

namespace Web.Tests.Live;

public sealed class VisitsTests
{
    [Fact]
    public async Task A_crowd_that_arrives_at_once_reaches_the_silo_a_few_at_a_time_and_a_fault_holds_nobody_up()
    {
        var (silo, time) = (new Waiting(), new FakeClock());
        using var visits = new Visits(
            new FakeGrains(null!) { Everybody = silo },
            new HubCalendar(),
            time,
            NullLogger<Visits>.Instance
        );
        for (var nth = 0; nth < 100; nth++)
        {
            visits.RecordConnection(Someone.Connection(new FakeOutlet($"{nth}"), time));
        }

        Assert.Equal(Visits.MaxConcurrentReports, silo.Calls.Reader.Count);
        using var patience = new CancellationTokenSource(Timing.Hang);
        for (var nth = 0; nth < 100; nth++)
        {
            var call = await silo.Calls.Reader.ReadAsync(patience.Token);
            Assert.True(nth % 2 == 0 ? call.TrySetResult() : call.TrySetException(new TimeoutException()));
        }
    }

    [Fact]
    public void A_page_left_open_overnight_does_not_cost_the_next_day_its_visit()
    {
        var (silo, time) = (new Waiting(), new FakeClock());
        using var meter = new LiveMeter();
        using var visits = new Visits(
            new FakeGrains(null!) { Everybody = silo },
            new HubCalendar(),
            time,
            NullLogger<Visits>.Instance
        );
        var connections = new HubConnections(null!, null!, null!, meter, time, NullLogger<HubConnections>.Instance);
        connections.DeviceConnected += visits.RecordConnection;
        connections.Add(Someone.Connection(new FakeOutlet("desk"), time, "m-1"));

        time.Advance(TimeSpan.FromDays(1));
        connections.Add(Someone.Connection(new FakeOutlet("phone"), time, "m-1"));
        connections.Add(Someone.Connection(new FakeOutlet("tablet"), time, "m-1"));

        Assert.Equal(2, silo.Calls.Reader.Count);
    }

    private sealed class Waiting : IMemberGrain
    {
        public Channel<TaskCompletionSource> Calls { get; } = Channel.CreateUnbounded<TaskCompletionSource>();

        public Task Visit()
        {
            var call = new TaskCompletionSource();
            Calls.Writer.TryWrite(call);
            return call.Task;
        }

        public Task<PointsPush[]> Award(Award[] awards) => throw new NotSupportedException();

        public Task<PointsPush[]> Replay(long seq) => throw new NotSupportedException();
    }
}
