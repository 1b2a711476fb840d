using System.Text.Json.Serialization;

namespace Platform.Organisation;

/// <summary>What a token may do, as far as its owner may. The names are stored.</summary>
public enum TokenScope
{
    Read,
    Post,
    Summon,
}

/// <summary>A member's token or a node's bot, without its secret.</summary>
/// <param name="Node">Set for a bot.</param>
[method: ExplicitConstructor]
public sealed record ApiToken(
    string Id,
    string Name,
    [property: JsonIgnore] string ScopeNames,
    [property: JsonIgnore] string? Member,
    string? Node,
    DateTimeOffset At,
    DateTimeOffset Until,
    DateTimeOffset? UsedAt
)
{
    public TokenScope[] Scopes => [.. ScopeNames.Split(' ').Select(Enum.Parse<TokenScope>)];
}

/// <summary>Makes a token that acts for the caller, or a bot.</summary>
/// <param name="Days">How long it lasts: up to 365.</param>
/// <param name="Node">Makes a bot for this node's chat. A bot only posts: it reads nothing that members say.</param>
public sealed record NewToken([Text(20)] string? Name, TokenScope[]? Scopes, int Days, string? Node = null);

/// <summary>A secret that is shown this once.</summary>
public sealed record ShownOnce(string Secret);

/// <summary>Tokens and bots. The hub keeps only a hash of each.</summary>
public sealed class ApiTokens(HubDatabase database, CommandRunner commands, IMemberChats chats, TimeProvider clock)
    : IFeature
{
    public const int MaxDays = 365;

    /// <summary>For one member, or one node.</summary>
    public const int Max = 10;

    /// <summary>Lets scanners for leaked secrets recognise one.</summary>
    private const string Prefix = "hub_";
    private static readonly TimeSpan TouchEvery = TimeSpan.FromMinutes(1);

    private static Sql Tokens =>
        $"select t.id, t.name, t.scopes as scope_names, t.member, t.node, t.at, t.until, t.used_at from api_token t";

    /// <summary>The member's tokens, and the bots of the chats that they lead.</summary>
    public Task<IReadOnlyList<ApiToken>> GetAll(Actor actor, CancellationToken cancellation) =>
        database.Query<ApiToken>(
            $"{Tokens} where t.until > {clock.Now()} and (t.member = {actor.Member} or t.node in {Led(actor)}) order by t.at, t.id",
            cancellation
        );

    /// <summary>All that work, for operators: without the names, which members chose.</summary>
    public async Task<IEnumerable<ApiToken>> All(CancellationToken cancellation) =>
        (
            await database.Query<ApiToken>(
                $"{Tokens} where t.until > {clock.Now()} order by t.at desc, t.id",
                cancellation
            )
        ).Select(static it => it with { Name = "" });

    /// <summary>The chats that the member may give a bot.</summary>
    public async Task<IEnumerable<BotChat>> BotChats(Actor actor, CancellationToken cancellation) =>
        (await chats.GetAll(actor.Member, cancellation)).Where(chat => Led(actor).Contains(chat.Node));

    public async Task<(Refusal? Refusal, ShownOnce? Token)> Add(Actor actor, NewToken request)
    {
        var (name, now) = (Texts.Required(() => request.Name), clock.Now());
        if (
            name is null
            || request is not { Scopes: [_, ..] scopes, Days: > 0 and <= MaxDays }
            || !scopes.All(Enum.IsDefined)
        )
        {
            return (TokenRefusals.Form, null);
        }

        if (
            request.Node is not null
            && (
                scopes is not [TokenScope.Post]
                || (await BotChats(actor, CancellationToken.None)).All(chat => chat.Node != request.Node)
            )
        )
        {
            return (TokenRefusals.Bot, null);
        }

        var (id, secret) = (Ids.New(request.Node is null ? "k-" : Bots.Prefix), Prefix + SessionToken.Create());
        var (member, owner) = request.Node is null
            ? (actor.Member, (Sql)$"member = {actor.Member}")
            : (null, (Sql)$"node = {request.Node}");
        var refusal = await commands.Run(
            new Changes()
                .May($"delete from api_token where {owner} and until <= {now}")
                .Must(
                    $"""
                    insert into api_token (id, hash, name, scopes, member, node, made_by, at, until)
                    select {id}, {SessionToken.IdOf(secret)}, {name}, {string.Join(' ', scopes.Distinct().Order())},
                        nullif({member ?? ""}, ''), nullif({request.Node ?? ""}, ''),
                        {actor.Member}, {now}, {now.AddDays(request.Days)}
                    where (select count(*) from api_token where {owner}) < {Max}
                    """
                )
                .Audit(TokenActions.Add, request.Node ?? actor.Member, id),
            actor.Member
        );
        return refusal is null
            ? (null, new ShownOnce(secret))
            : (refusal == CommonRefusals.Overtaken ? TokenRefusals.Max : refusal, null);
    }

    public Task<Refusal?> Revoke(Actor actor, string id) =>
        Revoke(actor.Member, $"t.id = {id} and (t.member = {actor.Member} or t.node in {Led(actor)})");

    public Task<Refusal?> Revoke(Operator caller, string id) => Revoke(caller.Id, $"t.id = {id}");

    /// <summary>
    /// Finds the token and records its use. Null if it is unknown or expired, its maker's account is locked, or its
    /// owner's second factor is overdue.
    /// </summary>
    public async Task<ApiToken?> Use(string secret, CancellationToken cancellation)
    {
        var now = clock.Now();
        var token = await database.First<ApiToken>(
            $"{Tokens} where t.hash = {SessionToken.IdOf(secret)} and {Works(now)}",
            cancellation
        );
        if (token is not null && !(token.UsedAt > now - TouchEvery))
        {
            Sql touch = $"update api_token set used_at = {now} where id = {token.Id}";
            await database.ExecuteUnlessFull(touch, cancellation);
        }

        return token;
    }

    /// <summary>Those of these tokens that <see cref="Use"/> would no longer find.</summary>
    public async Task<IEnumerable<string>> Ended(string[] ids)
    {
        Sql working = $"select t.id from api_token t where t.id in {ids} and {Works(clock.Now())}";
        return ids.Length == 0 ? [] : ids.Except(await database.QueryAside<string>(working));
    }

    private static Sql Works(DateTimeOffset now) =>
        $"""
            t.until > {now}
                and not exists (select 1 from credential c where c.member = t.made_by and c.locked_at is not null)
                and not exists (select 1 from factor_duty d where d.member = t.member and d.due_at <= {now}
                    and not {SecondFactors.Has($"d.member")})
            """;

    private static string[] Led(Actor actor) =>
        [.. actor.Offices.Where(static it => Rights.ModeratorRoles.Contains(it.Role)).Select(static it => it.Node)];

    private async Task<Refusal?> Revoke(string actorId, Sql which) =>
        await database.First<ApiToken>($"{Tokens} where {which}") is not { } token
            ? CommonRefusals.NotFound
            : await commands.Run(
                new Changes()
                    .May($"delete from api_token where id = {token.Id}")
                    .Audit(TokenActions.Revoke, token.Node ?? token.Member!, token.Id),
                actorId
            );
}

/// <summary>
/// A bot is nothing but its token. It has no row among the members, so no roster or count can hold it.
/// </summary>
public static class Bots
{
    internal const string Prefix = "bot-";

    public static bool IsBot(string author) => author.StartsWith(Prefix, StringComparison.Ordinal);

    /// <summary>The mark is part of the name, so that it also stands in quotes and search results.</summary>
    public static Actor ActorOf(ApiToken bot) =>
        new(bot.Id, $"{bot.Name}（机器人）", Category.Guest, Relation.Unknown, "", "", []);
}

/// <summary>What the audit calls that which is done here. The names are stored: never rename one.</summary>
public static class TokenActions
{
    public const string Add = "token.add";
    public const string Revoke = "token.revoke";
    public const string Calendar = "token.calendar";
}
