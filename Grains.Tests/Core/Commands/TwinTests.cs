using Grains.Tests.Support;
using Microsoft.Extensions.DependencyInjection;
using Modules.Registry;
using Platform.Core;

namespace Grains.Tests.Core;

public sealed class TwinTests(SqliteGrains hub) : IClassFixture<SqliteGrains>
{
    [Fact]
    public async Task A_command_that_is_refused_for_what_its_twin_has_just_done_is_done()
    {
        var commands = hub.Services.GetRequiredService<CommandRunner>();
        Task<Refusal?> Send(Func<DateTimeOffset, Task<Changes>> decide) =>
            commands.Run("m-1", "twice", "something", decide);

        Assert.Null(
            await Send(async _ =>
            {
                Assert.Null(await Send(static _ => Task.FromResult(new Changes())));
                return TransferRefusals.Running;
            })
        );
        Assert.Equal(
            TransferRefusals.Running,
            await commands.Run("m-1", "another", "something", static _ =>
                Task.FromResult<Changes>(TransferRefusals.Running)
            )
        );
    }
}
