using Demo.Seed;
using Microsoft.Extensions.DependencyInjection;
using Modules.Admin;
using Platform.Core;
using Platform.Organisation;
using Platform.Storage;

namespace Bench.Width;

/// <summary>Somebody who is signed in.</summary>
internal sealed record Reader(string Role, string Cookie)
{
    public bool IsOperator => Role == Readers.Operator;
}

/// <summary>One person in each role of the demo's enterprise.</summary>
internal static class Readers
{
    public const string Member = "member";
    public const string Secretary = "secretary";
    public const string TopSecretary = "top secretary";
    public const string Operator = "operator";

    /// <summary>Also answers the branch of the member and the secretary.</summary>
    public static async Task<(Reader[] Readers, string Branch)> SignInAsync(HubDatabase database)
    {
        var number = DemoSignIns
            .Read(database.Folder)
            .Single(static it => it.Role == DemoTenant.RegisteredMember)
            .Number;
        var (member, branch) = await database.First<(string, string)>(
            $"select id, node from member where number = {number}"
        );
        Sql root = $"select id from node where parent is null and kind = 'Committee'";
        Sql committee = $"select node from office where role = 'Finance'";
        (string Role, string? Member)[] people =
        [
            (Member, member),
            (Secretary, await HolderAsync(Role.Secretary, $"{branch}")),
            ("committee secretary", await HolderAsync(Role.Secretary, committee)),
            ("finance", await HolderAsync(Role.Finance, committee)),
            ("inspector", await HolderAsync(Role.Discipline, root)),
            (TopSecretary, await HolderAsync(Role.Secretary, root)),
        ];
        var tokens = await Provision.SignInAsync(database, [.. people.Select(static it => it.Member!)]);
        return (
            [
                .. people.Zip(tokens, static (person, token) => new Reader(person.Role, $"hub-session={token}")),
                new Reader(Operator, $"hub-operator={await OperatorSessionAsync(database)}"),
            ],
            branch
        );

        Task<string?> HolderAsync(Role role, Sql nodes) =>
            database.First<string>(
                $"select member from office where role = {role} and node in ({nodes}) and ended_at is null"
            );
    }

    private static async Task<string> OperatorSessionAsync(HubDatabase database)
    {
        await using var services = HubServices.Over(database);
        var (accounts, token) = (services.GetRequiredService<OperatorAccounts>(), SessionToken.Create());
        await accounts.Add("bench", Enum.GetValues<Duty>(), "no code fits");
        await services
            .GetRequiredService<OperatorSessions>()
            .Open((await accounts.Find("bench"))!, step: 1, "no password fits", SessionToken.IdOf(token));
        return token;
    }
}
