using System.Threading.Channels;
using Web.Live;

namespace Web.Tests.Live;

public sealed class AdmissionQueueTests
{
    private const int Turn = AdmissionQueue.PassesPerCore;
    private readonly FakeClock _clock = new();
    private readonly LiveOptions _options = new() { HandshakesPerCore = 0 };
    private readonly Channel<TaskCompletionSource> _work = Channel.CreateUnbounded<TaskCompletionSource>();
    private readonly AdmissionQueue _turnstile;

    public AdmissionQueueTests()
    {
        _turnstile = new AdmissionQueue(_options, _clock, cores: 1, () =>
        {
            var work = new TaskCompletionSource();
            _work.Writer.TryWrite(work);
            return work.Task;
        });
        Assert.True(_turnstile.PassAsync(Lane.New).IsCompleted, "An idle node lets the first through at once.");
    }

    [Fact]
    public async Task A_crowd_passes_a_few_at_a_time_in_the_order_in_which_it_came()
    {
        var crowd = Come(Lane.New, 10 * Turn);

        for (var turns = 1; turns <= 10; turns++)
        {
            await TurnAsync();
            Assert.Equal(crowd[..(turns * Turn)], crowd.Where(static it => it.IsCompleted));
        }
    }

    [Fact]
    public async Task Visits_that_are_further_on_are_finished_first()
    {
        Task[][] lanes = [Come(Lane.New), Come(Lane.Anteroom), Come(Lane.Page), Come(Lane.Seat), Come(Lane.Socket)];

        foreach (var lane in Enumerable.Reverse(lanes))
        {
            Assert.Equal(0, Passed(lane));
            await TurnAsync();
            Assert.Equal(Turn, Passed(lane));
        }
    }

    [Fact]
    public async Task A_handshake_that_the_browser_would_give_up_goes_before_most_pages_but_not_before_the_chair()
    {
        var (pages, handshakes) = (Come(Lane.Page), Come(Lane.New, 100));
        _clock.Advance(AdmissionQueue.Overdue);
        var chair = Come(Lane.Returning, 1);

        await TurnAsync();

        Assert.Equal((1, AdmissionQueue.MaxPasses - 2, 1), (Passed(chair), Passed(handshakes), Passed(pages)));
    }

    [Fact]
    public async Task Returning_browsers_and_sockets_do_not_wait_behind_each_other()
    {
        var (sockets, browsers) = (Come(Lane.Socket, 100), Come(Lane.Returning, 100));

        await TurnAsync();

        Assert.Equal((Turn / 2, Turn / 2), (Passed(sockets), Passed(browsers)));
    }

    [Fact]
    public async Task Other_work_does_not_starve_the_queue()
    {
        var crowd = Come(Lane.New, 100);
        _clock.Advance(40 * AdmissionQueue.MaxPassInterval);

        await TurnAsync();

        Assert.Equal(40, Passed(crowd));
    }

    [Fact]
    public async Task People_who_have_given_up_use_no_turn()
    {
        Come(Lane.New, 1_000, new CancellationToken(canceled: true));
        var patient = Come(Lane.New);

        await TurnAsync();

        Assert.Equal(Turn, Passed(patient));
    }

    [Fact]
    public async Task Pages_pass_no_faster_than_their_sockets_are_admitted()
    {
        _options.HandshakesPerCore = 10;
        var pages = Come(Lane.Page, 10);

        await TurnAsync();
        Assert.Equal(1, Passed(pages));

        _clock.Advance(TimeSpan.FromSeconds(1));
        await TurnAsync();
        Assert.Equal(2, Passed(pages));
    }

    private static int Passed(Task[] people) => people.Count(static it => it.IsCompleted);

    private Task[] Come(Lane lane, int count = Turn, CancellationToken gone = default) =>
        [.. Enumerable.Range(0, count).Select(_ => _turnstile.PassAsync(lane, gone))];

    private async Task TurnAsync()
    {
        (await _work.Reader.ReadAsync()).SetResult();
        await _work.Reader.WaitToReadAsync().AsTask().WaitAsync(Timing.Hang);
    }
}
