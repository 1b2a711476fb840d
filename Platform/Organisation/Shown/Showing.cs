using Platform.Http;

namespace Platform.Organisation;

/// <summary>A route's parameter that knows who reads and where, such as the entrance to a gathering.</summary>
public interface IReadsPeople
{
    ListReader Reader { get; }
}

/// <summary>
/// Stands around every route. It turns an unconfirmed account away from a closed one, passes the answer through
/// <see cref="ShownPeople"/>, and notes the look before anything is sent: what cannot be recorded is not shown. A handler
/// takes it as a service where its declaration does not say enough, or where it writes a file.
/// </summary>
public sealed class Showing(ShownPeople people, UnconfirmedAccounts accounts, NodeArchive archive, AccessLog accessLog)
    : IWebFeature
{
    private readonly AsyncLocal<Call?> _running = new();

    private Call Current =>
        _running.Value ?? throw new InvalidOperationException("The route has to declare what it shows.");

    /// <summary>In place of the caller at the organisation or the gathering that the route names.</summary>
    public void ReadAs(ListReader reader) => Current.Reader = reader;

    /// <summary>One look for each subject, in place of one at the route's <c>{id}</c>. With none, no look is noted.</summary>
    /// <param name="detail">Holds no name and no text.</param>
    public void LogAccessTo(IEnumerable<string> subjects, string? detail = null) =>
        (Current.Subjects, Current.Detail) = ([.. subjects.Distinct()], detail);

    /// <summary>The answer, as a look at one subject. Null: it names nobody else.</summary>
    public T WithAccessLog<T>(T answer, string? subject, string? detail = null)
    {
        LogAccessTo(subject is null ? [] : [subject], detail);
        return answer;
    }

    /// <summary>A file's data, as the route's answer would be shown.</summary>
    public async Task<T> Get<T>(T data)
        where T : notnull => await people.To(await ReaderOf(Current), data);

    public async ValueTask<object?> Filter(EndpointFilterInvocationContext invocation, EndpointFilterDelegate next)
    {
        var context = invocation.HttpContext;
        var metadata = context.GetEndpoint()!.Metadata;
        if (
            metadata.GetMetadata<ClosedToUnconfirmed>() is not null
            && context.User.SignedIn() is { } member
            && await accounts.Find(member) is not null
        )
        {
            return Answers.Refused(AccountRefusals.Unconfirmed);
        }

        var call = new Call(invocation, metadata.GetMetadata<ShowsPeople>());
        if (call.Declared is not null)
        {
            _running.Value = call;
        }

        var answer = await next(invocation);
        if (answer is IAnswer { Refused: not null })
        {
            return answer;
        }

        // Guests and holders of a link are not members. They get names only from routes whose ground is not the member's choice.
        var isForVisitor = call.HasOtherPurpose && context.User.SignedIn() is null;
        if (
            !isForVisitor
            && answer is IAnswer { Value: { } value } given
            && ShownPeople.IsNeeded(value.GetType(), call.HasOtherPurpose)
        )
        {
            answer = given.With(await people.To(await ReaderOf(call), value));
        }

        return await Note(call) is { } refusal ? Answers.Refused(refusal) : answer;
    }

    private async ValueTask<Refusal?> Note(Call call) =>
        call.Declared is { AuditAction: { } action, Detail: var detail }
            ? await accessLog.NoteAsync(
                call.Context.User.Member(),
                action,
                call.Subjects ?? [call.Id],
                call.Detail ?? detail
            )
            : null;

    private async ValueTask<ListReader> ReaderOf(Call call)
    {
        var reader = call.Reader ??= call.Argument<IReadsPeople>()?.Reader ?? await CallerOf(call);
        return call.HasOtherPurpose ? reader with { HasOtherPurpose = true } : reader;
    }

    private async ValueTask<ListReader> CallerOf(Call call)
    {
        var actor = (call.Argument<Acting>() ?? await Acting.BindAsync(call.Context)).Actor;
        var route = ((RouteEndpoint)call.Context.GetEndpoint()!).RoutePattern.RawText!;
        return
            route.Contains("/nodes/{id}", StringComparison.Ordinal) && await archive.Open(actor, call.Id) is { } place
            ? place.AsReader()
            : new ListReader(actor);
    }

    private sealed class Call(EndpointFilterInvocationContext invocation, ShowsPeople? declared)
    {
        public HttpContext Context => invocation.HttpContext;

        public ShowsPeople? Declared => declared;

        public bool HasOtherPurpose => declared?.HasOtherPurpose == true;

        public string Id => Context.GetRouteValue("id") as string ?? "";

        public ListReader? Reader { get; set; }

        public string[]? Subjects { get; set; }

        public string? Detail { get; set; }

        public T? Argument<T>() => invocation.Arguments.OfType<T>().FirstOrDefault();
    }
}
