using System.Reflection;
using System.Text.RegularExpressions;
using System.Xml.Linq;
using Microsoft.AspNetCore.OpenApi;
using Microsoft.OpenApi;
using Web.Hosting;

namespace Testing.OpenApi;

/// <summary>
/// Describes each schema with the summary of its type or property. ASP.NET Core's source generator does the same, but only for
/// public types, and a module's requests and answers are internal.
/// </summary>
internal static class XmlComments
{
    private static readonly Dictionary<string, string> Summaries = (
        from assembly in WebHosting.Assemblies
        from member in XDocument
            .Load(Path.ChangeExtension(assembly.Location, "xml"), LoadOptions.PreserveWhitespace)
            .Descendants("member")
        from summary in member.Elements("summary").Take(1)
        select KeyValuePair.Create(
            member.Attribute("name")!.Value,
            Regex.Replace(ToMarkdown(summary).Trim(), @"\s*\n\s*", "\n")
        )
    )
        .DistinctBy(static it => it.Key)
        .ToDictionary();

    public static Task Describe(
        OpenApiSchema schema,
        OpenApiSchemaTransformerContext context,
        CancellationToken cancellation
    )
    {
        schema.Description = Summaries.GetValueOrDefault($"T:{IdOf(context.JsonTypeInfo.Type)}") ?? schema.Description;
        if (
            context.JsonPropertyInfo?.AttributeProvider is PropertyInfo property
            && Summaries.TryGetValue($"P:{IdOf(property.DeclaringType!)}.{property.Name}", out var summary)
        )
        {
            // A schema with an id is shared, so the property's summary goes beside the reference to it.
            if (schema.Metadata?.TryGetValue("x-schema-id", out var id) == true && id is string { Length: > 0 })
            {
                schema.Metadata["x-ref-description"] = summary;
            }
            else
            {
                schema.Description = summary;
            }
        }

        return Task.CompletedTask;
    }

    private static string IdOf(Type type) =>
        (type.IsGenericType ? type.GetGenericTypeDefinition() : type).FullName!.Replace('+', '.');

    private static string ToMarkdown(XNode node) =>
        node switch
        {
            XText text => text.Value,
            XElement { Name.LocalName: "c" } code => $"`{code.Value}`",
            XElement link when link.Attribute("cref")?.Value is { } id => string.Join(
                '.',
                id.Split('(')[0].Split('.').TakeLast(id[0] == 'T' ? 1 : 2)
            ),
            XElement { IsEmpty: true } reference => reference.FirstAttribute?.Value ?? "",
            XElement element => string.Concat(element.Nodes().Select(ToMarkdown)),
            _ => "",
        };
}
