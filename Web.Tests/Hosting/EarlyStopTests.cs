using Silo.Commands;
using Silo.Hosting;
using Web.Tests.Support;

namespace Web.Tests.Hosting;

public sealed class EarlyStopTests
{
    [Fact]
    public async Task A_signal_right_after_the_ready_line_stops_the_hub_in_good_order()
    {
        using var folder = new TemporaryFolder();
        using var signal = new CancellationTokenSource();
        await using var output = new Signalling(signal);
        await Migrated.SqliteAsync(folder["data"]);

        var code = await HubHost.RunAsync(CheckTests.Usual(folder["data"]) with { Output = output }, signal.Token);

        Assert.Equal(ExitCode.Done, code);
    }

    private sealed class Signalling(CancellationTokenSource signal) : StreamWriter(Stream.Null)
    {
        public override Task WriteLineAsync(string? value) => signal.CancelAsync();
    }
}
