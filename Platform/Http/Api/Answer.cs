using System.Diagnostics.CodeAnalysis;
using System.Reflection;
using System.Text.Json;
using Microsoft.AspNetCore.Http.Metadata;

namespace Platform.Http;

/// <summary>What a route answered, whether it refused.</summary>
public interface IAnswer
{
    Refused? Refused { get; }

    object? Value => null;

    /// <summary>The same answer with another value of the same type.</summary>
    IAnswer With(object value) => this;
}

/// <summary>
/// A value, or a refusal. A route that returns this may return either as it is, and the API's document learns the type
/// from it.
/// </summary>
[SuppressMessage("Usage", "CA2225", Justification = "Answers has a method for each.")]
[SuppressMessage("Design", "CA1000", Justification = "The framework calls it.")]
public sealed class Answer<T> : IResult, IAnswer, IEndpointMetadataProvider
{
    private readonly T? _value;
    private readonly int _status;

    internal Answer(T value, int status) => (_value, _status) = (value, status);

    private Answer(Refused refused) => Refused = refused;

    public Refused? Refused { get; }

    object? IAnswer.Value => Refused is null ? _value : null;

    IAnswer IAnswer.With(object value) => new Answer<T>((T)value, _status);

    public static implicit operator Answer<T>(T value) => new(value, StatusCodes.Status200OK);

    public static implicit operator Answer<T>(Refusal refusal) => new(Answers.Refused(refusal));

    public static implicit operator Answer<T>(Refused refused) => new(refused);

    public static void PopulateMetadata(MethodInfo method, EndpointBuilder builder) =>
        builder.Metadata.Add(
            new ProducesResponseTypeMetadata(StatusCodes.Status200OK, typeof(T), ["application/json"])
        );

    public Task ExecuteAsync(HttpContext httpContext)
    {
        if (Refused is not null)
        {
            return Refused.ExecuteAsync(httpContext);
        }

        // With its length known, an answer leaves in one packet instead of in chunks.
        var (response, json) = (httpContext.Response, JsonSerializer.SerializeToUtf8Bytes(_value, ApiJson.Options));
        (response.StatusCode, response.ContentType, response.ContentLength) = (
            _status,
            "application/json; charset=utf-8",
            json.Length
        );
        return response.Body.WriteAsync(json).AsTask();
    }
}

/// <summary>Nothing but that it is done (204), or a refusal.</summary>
[SuppressMessage("Usage", "CA2225", Justification = "Answers has a method for each.")]
public sealed class Answer(Refused? refused) : IResult, IAnswer, IEndpointMetadataProvider
{
    public Refused? Refused => refused;

    public static implicit operator Answer(Refusal refusal) => Answers.Done(refusal);

    public static implicit operator Answer(Refused refused) => new(refused);

    public static void PopulateMetadata(MethodInfo method, EndpointBuilder builder) =>
        builder.Metadata.Add(new ProducesResponseTypeMetadata(StatusCodes.Status204NoContent, typeof(void)));

    public Task ExecuteAsync(HttpContext httpContext)
    {
        if (refused is not null)
        {
            return refused.ExecuteAsync(httpContext);
        }

        httpContext.Response.StatusCode = StatusCodes.Status204NoContent;
        return Task.CompletedTask;
    }
}

/// <summary>A refusal with its own status.</summary>
/// <param name="fields">What is wrong field by field, where a form was filled in.</param>
public sealed class Refused(Refusal refusal, TimeSpan? retryAfter, IReadOnlyDictionary<string, Refusal>? fields)
    : IResult,
        IAnswer
{
    public Refusal Refusal => refusal;

    Refused? IAnswer.Refused => this;

    /// <summary>Under the same rule, with these faults in its fields and at the start of its sentences.</summary>
    internal Refused Naming((string Field, Refusal Fault)[] faults)
    {
        var named = fields?.ToDictionary() ?? [];
        Array.ForEach(faults, it => named.TryAdd(it.Field, it.Fault));
        // "Malformed" would only mislead, where another rule's sentence may name a second fault.
        var said = faults
            .Select(static it => it.Fault)
            .Append(refusal)
            .Where(static it => it != CommonRefusals.Invalid)
            .ToArray();
        var (zh, en) = (said.Select(static it => it.Zh), said.Select(static it => it.En));
        return new(refusal with { Zh = string.Concat(zh), En = string.Join(' ', en) }, retryAfter, named);
    }

    public Task ExecuteAsync(HttpContext httpContext) =>
        Answers.Write(httpContext, refusal, refusal.Status, retryAfter, fields);
}
