using Dapper;
using Grains.Tests.Support;
using Platform.Organisation;

namespace Grains.Tests.Core;

[Trait("Tier", "gate")]
public sealed class PostgresEndedSessionTests(PostgresFixture fixture) : IClassFixture<PostgresFixture>
{
    [Theory]
    [InlineData("truncate session cascade")]
    [InlineData("set local session_replication_role = replica; delete from session")]
    public async Task A_session_is_listed_however_an_administrator_removes_it(string removal)
    {
        var (database, scene) = (fixture.Database, new Scene(fixture.Database));
        var member = await scene.MemberAsync(await scene.NodeAsync());
        var token = Assert.Single(await Provision.SignInAsync(database, [member.Id]));

        await database.WriteAsync(
            (connection, transaction) => connection.ExecuteAsync(removal, transaction: transaction),
            default
        );

        Assert.Contains(SessionToken.IdOf(token), (await new EndedSessions(database).Lately())!);
    }
}
