using System.Text.Json;
using Platform.Core;
using Platform.Organisation;
using Platform.Storage;
using Silo.Commands;
using Web.Tests.Support;

namespace Web.Tests.Admin;

/// <summary>The audit at the command line.</summary>
public sealed class AuditCommandTests : IDisposable
{
    private readonly TemporaryFolder _folder = new();
    private readonly StringWriter _output = new();

    private StorageOptions Options => DataOptions.Storage(_folder["data"], null);

    public void Dispose()
    {
        _folder.Dispose();
        _output.Dispose();
    }

    [Fact]
    public async Task Verifying_says_count_and_head_and_a_head_that_is_gone_ends_with_a_code_of_its_own()
    {
        await FillAsync();
        Assert.Equal(ExitCode.Done, await AuditCommand.VerifyAsync(Options, null, json: true, _output, default));
        var told = JsonDocument.Parse(_output.ToString()).RootElement;
        // Each import and each organisation that came with it.
        Assert.Equal((true, 4), (told.GetProperty("unbroken").GetBoolean(), told.GetProperty("count").GetInt32()));
        var head = told.GetProperty("head").GetString();

        await FillAsync();
        Assert.Equal(ExitCode.Done, await AuditCommand.VerifyAsync(Options, head, json: false, _output, default));
        Assert.Equal(
            ExitCode.AuditBroken,
            await AuditCommand.VerifyAsync(Options, new string('a', 64), json: false, _output, default)
        );
        Assert.Contains("BROKEN at position 9 (tail)", _output.ToString(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_policy_is_set_told_and_dropped()
    {
        Assert.Equal(ExitCode.Done, await AuditCommand.RetainAsync(Options, "roster", 365, _output, default));
        Assert.Contains("roster 365 days", _output.ToString(), StringComparison.Ordinal);
        _output.GetStringBuilder().Clear();
        await AuditCommand.RetainAsync(Options, "roster", null, _output, default);
        Assert.DoesNotContain("365", _output.ToString(), StringComparison.Ordinal);
        var fault = await Assert.ThrowsAsync<CommandException>(() =>
            AuditCommand.RetainAsync(Options, "audit.look", 1, _output, default)
        );
        Assert.Equal(ExitCode.BadOption, fault.ExitCode);
    }

    [Theory]
    [InlineData("audit", "verify")]
    [InlineData("audit", "retention")]
    [InlineData("account", "code", "110108201907000001X")]
    public async Task A_folder_without_a_database_is_refused_and_stays_as_it_is(params string[] command)
    {
        Assert.Equal(ExitCode.DatabaseAway, await CommandLine.RunAsync([.. command, "--data", _folder["nowhere"]]));
        Assert.False(Directory.Exists(_folder["nowhere"]));
    }

    private async Task FillAsync()
    {
        await using var database = await HubDatabase.OpenAsync(Options);
        for (var n = 0; n < 2; n++)
        {
            var id = $"b-{Guid.NewGuid():N}";
            var node = new RosterNode(id, null, NodeKind.Committee, "党委", $"/{id}/");
            await new RosterWriter(database, TestDate.Clock).ImportAsync(RosterPlan.Empty with { Nodes = [node] });
        }
    }
}
